/** Known bugs of API gateways, planted in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/api-gateway/${name}.ts`;
const sessions = (why: string, killedBy: string) =>
  brokenSpec(`MCGatewaySessionsBroken${why}.cfg`, killedBy);
const composition = (why: string, killedBy: string) =>
  brokenSpec(`MCCompositionBroken${why}.cfg`, killedBy);

export const mutants: readonly Mutant[] = [
  {
    name: 'the header of a token chooses the algorithm',
    source: 'CVE-2015-9235',
    harm: 'Anyone who has the public key can sign tokens for any user.',
    code: [
      patch(
        file('jwt'),
        'verifyJwt',
        "alg === 'EdDSA' &&",
        "alg === 'HS256' ? cryptography.hmac(publicKey, signed) === signature :",
      ),
    ],
    spec: sessions('Algorithm', 'NoForgeInv'),
    demonstration: 'a token whose HMAC key is the public key is refused',
  },
  {
    name: 'the reuse of a refresh token is not detected',
    source: 'RFC 9700, section 4.14.2',
    harm: 'A thief keeps the session for as long as its owner does.',
    code: [patch(file('auth-server'), 'refresh', 'handle.serial !== session.serial', 'false')],
    spec: sessions('Reuse', 'RefreshReuseKillsFamilyProp'),
    demonstration: 'a stolen refresh token works until its owner uses it too',
  },
  {
    name: 'a gateway uses a view of any age',
    source: 'RFC 7662, section 4',
    harm: 'A revoked token works until it expires.',
    code: [patch(file('authenticate'), 'verifyToken', ' || monotonic >= view.until', '')],
    spec: sessions('OldView', 'RevokedWithinInv'),
    demonstration:
      'a revoked opaque token is refused at once, and a signed one when the view is too old',
  },
  {
    name: 'the old signing key is removed before its last token expires',
    source: 'OpenID Connect Core 1.0, section 10.1.1',
    harm: 'A rotation logs users out.',
    code: [patch(file('auth-server'), 'publishView', '...state.retired.keys(), ', '')],
    spec: sessions('EarlyKey', 'KeyOverlapInv'),
  },
  {
    name: 'the gateway retries a POST',
    source: 'RFC 9110, section 9.2.2',
    harm: 'An order is placed twice.',
    code: [patch(file('composition'), 'retry', "call.route.method === 'POST'", 'false')],
    spec: composition('Retry', 'PostAtMostOnceInv'),
  },
  {
    name: 'a response lacks a required part',
    source: 'a partial failure that is reported as success',
    harm: 'An order seems placed, and is not.',
    code: [patch(file('composition'), 'compose', 'lacking === undefined', 'parts.length > 0')],
    spec: composition('Partial', 'PartialIsMarkedInv'),
  },
  {
    name: 'the audience of a token is not checked',
    source: 'RFC 8725, section 3.9',
    harm: 'Another API can use the tokens that it receives here.',
    code: [patch(file('jwt'), 'verifyJwt', ' || aud !== audience', '')],
  },
];
