/** Scenarios of credentials: forgeries, the moment of expiry, and the format of tokens and keys. */
import { call, type FinishedRun, type Scenario, scenario } from 'lockstep/model';
import { apiGateway } from '../../impl/api-gateway/api-gateway.ts';
import { encodePart, parseJwt } from '../../impl/api-gateway/jwt.ts';
import type { Result } from '../../impl/api-gateway/message.ts';
import { replayed } from './cluster.ts';
import { all, begins, calls, elapse, logsIn, results, start, whole } from './moves.ts';
import { forgeriesOf } from './symbolic.ts';
import { bearer, rotateKey, signed, target } from './workload.ts';

const invalid = '401 the token is not valid';
const misdirected = ['other issuer', 'other audience', 'other algorithm'] as const;

/** The numbers of the keys in the last result, and how many of their public keys differ. */
function keysIn({ world }: FinishedRun): string {
  const outcome = world.history.at(-1)?.outcome;
  const result = outcome?.type === 'ok' ? (outcome.output as Result) : undefined;
  const keys = result?.type === 'keys' ? result.keys : [];
  const distinct = new Set(keys.map(({ publicKey }) => publicKey));
  return `keys ${keys.map(({ key }) => key).join()}; ${distinct.size} public keys`;
}

export const credentialScenarios: readonly Scenario[] = [
  scenario("a token with the server's signature is refused if it is not meant for this API")
    .from('RFC 8725, sections 3.1, 3.8 and 3.9')
    .play(start, logsIn('signed'))
    .play(
      misdirected.flatMap((kind) => [
        begins('bob', 1, ({ accessToken }) => bearer(forgeriesOf(replayed, accessToken)[kind])),
        all,
      ]),
    )
    .expect(results, 'tokens', invalid, invalid, invalid),
  scenario('an opaque token is refused from the moment of its expiry')
    .from('RFC 7662, section 2.2')
    .play(start, logsIn('opaque'), elapse(replayed.tokenTicks - 1), calls('alice', 1))
    .play(elapse(1), calls('alice', 1))
    .expect(results, 'tokens', whole, invalid),
  scenario('an unknown user cannot sign a request with an empty API key')
    .from('a missing key must not act as a known one')
    .play(start, call('bob', signed('nobody', 0, target('GET /me'), '')), all)
    .expect(results, '401 the signature is not valid'),
  scenario('a rotation makes a different key, and the keys are listed oldest first')
    .from('OpenID Connect Core 1.0, section 10.1.1')
    .play(start, rotateKey, call('alice', { type: 'keys' }), all)
    .expect(keysIn, 'keys 1,2; 2 public keys'),
  scenario('the parts of a token are in base64url, and its key ID is a string of digits')
    .from('RFC 7515, sections 2 and 4.1.4')
    .expect(() => encodePart(['????>>>']), 'WyI_Pz8_Pj4-Il0')
    .expect(
      () => ['1', 1, '1.0'].map((kid) => parseJwt(encodePart({ kid }))?.key ?? 'none').join(),
      '1,none,none',
    ),
  scenario('a path with a line break is refused, because its signature would be ambiguous')
    .from('README: time, method, path and body are joined by line breaks')
    .check(() => {
      const operation = signed('ann', 0, target('GET /me\nbody'));
      const problem = apiGateway(replayed).validateOperation?.(operation, 'alice');
      return problem?.includes('one line') ? undefined : 'the path is accepted';
    }),
];
