/** curl, fetch and jose against `lockstep run api-gateway --listen`. */
import { createHmac } from 'node:crypto';
import {
  createLocalJWKSet,
  decodeJwt,
  generateKeyPair,
  type JSONWebKeySet,
  jwtVerify,
  SignJWT,
  UnsecuredJWT,
} from 'jose';
import { afterAll, expect, test } from 'vitest';
import { audience, issuer } from '../../../impl/api-gateway/jwt.ts';
import { describedFetch } from '../../runtime/listeners/described.ts';
import { isMissing, outputOf, serve } from '../../runtime/listeners/serve.ts';

const tickMillis = 10;
const served = await serve('api-gateway', { tickMillis });
afterAll(served.close);
const request = await describedFetch(served.url);

interface Grant {
  readonly access_token: string;
  readonly refresh_token: string;
}

/** On a busy machine a round may time out, so statuses are polled. */
const slowly = { timeout: 30_000, interval: 150 };

const post = (path: string, form: Record<string, string>) =>
  request(path, { method: 'POST', body: new URLSearchParams(form) });
const login = async (username: string, format = 'signed') =>
  (await (
    await post('/token', {
      grant_type: 'password',
      username,
      password: `${username}-password`,
      format,
    })
  ).json()) as Grant;
const refresh = ({ refresh_token }: Grant) =>
  post('/token', { grant_type: 'refresh_token', refresh_token });
const get = (token: string) => request('/me', { headers: { authorization: `Bearer ${token}` } });
const expectStatus = (token: string, status: number) =>
  expect.poll(async () => (await get(token)).status, slowly).toBe(status);
const keys = async () => (await (await request('/.well-known/jwks.json')).json()) as JSONWebKeySet;

test.skipIf(isMissing('curl'))('curl logs in, calls, refreshes and revokes', async () => {
  const curl = (path: string, ...words: string[]) =>
    outputOf(['curl', '-si', ...words, `${served.url}${path}`]);
  const grantIn = (output: string) => JSON.parse(output.slice(output.indexOf('{'))) as Grant;
  const me = ({ access_token }: Grant) =>
    curl('/me', '-H', `Authorization: Bearer ${access_token}`);
  const first = grantIn(await outputOf(served.examples[0] ?? []));
  await expect.poll(() => me(first), slowly).toMatch(/^HTTP\/1.1 200.*"ann: GET \/me"/s);
  const second = grantIn(
    await curl('/token', '-d', `grant_type=refresh_token&refresh_token=${first.refresh_token}`),
  );
  await expect.poll(() => me(second), slowly).toMatch(/^HTTP\/1.1 200/);
  expect(await curl('/revoke', '-d', `token=${second.refresh_token}`)).toMatch(/^HTTP\/1.1 200/);
  await expect.poll(() => me(second), slowly).toMatch(/^HTTP\/1.1 401.*WWW-Authenticate.*revoked/s);
});

test('jose verifies tokens of the old and the new key, and the gateway accepts both', async () => {
  const old = await login('ben');
  served.cluster.input('auth', { type: 'rotateKey' });
  await expect.poll(async () => (await keys()).keys.length, slowly).toBe(2);
  const set = createLocalJWKSet(await keys());
  for (const [at, { access_token }] of [old, await login('ben')].entries()) {
    const { payload, protectedHeader } = await jwtVerify(access_token, set, {
      issuer,
      audience,
      algorithms: ['EdDSA'],
      typ: 'at+jwt',
    });
    expect([payload.sub, protectedHeader.kid]).toEqual(['ben', `${at + 1}`]);
    expect((payload.exp ?? 0) - (payload.iat ?? 0)).toBeCloseTo(300);
    await expectStatus(access_token, 200);
  }
});

test('tokens that jose makes without the private key are refused', async () => {
  const claims = decodeJwt((await login('ann')).access_token);
  const { kid = '', x = '' } = (await keys()).keys.at(-1) ?? {};
  const signed = (alg: string) => new SignJWT(claims).setProtectedHeader({ alg, kid });
  await expectStatus(new UnsecuredJWT(claims).encode(), 401);
  await expectStatus(await signed('HS256').sign(Buffer.from(x)), 401);
  await expectStatus(await signed('EdDSA').sign((await generateKeyPair('EdDSA')).privateKey), 401);
});

test('the reuse of a refresh token ends an opaque session at once', async () => {
  const first = await login('ann', 'opaque');
  const second = (await (await refresh(first)).json()) as Grant;
  await expectStatus(second.access_token, 200);
  expect(await (await refresh(first)).json()).toMatchObject({ error: 'invalid_grant' });
  expect((await get(second.access_token)).ok).toBe(false);
  expect((await refresh(second)).status).toBe(400);
});

test('a request that is signed with an API key passes only unchanged and in time', async () => {
  const statusOf = async (body: string, ageTicks: number) => {
    const at = Math.floor(Date.now() / tickMillis) - ageTicks;
    const signature = createHmac('sha256', 'ann-key')
      .update(`${at}\nPUT\n/orders/7\nmilk`)
      .digest('base64url');
    const headers = { authorization: `HMAC ann:${at}:${signature}` };
    return (await request('/orders/7', { method: 'PUT', headers, body })).status;
  };
  await expect.poll(() => statusOf('milk', 0), slowly).toBe(200);
  expect([await statusOf('wine', 0), await statusOf('milk', 4_000)]).toEqual([401, 401]);
});

test.each([
  ['unsupported_grant_type', {}],
  ['invalid_request', { grant_type: 'password', username: 'ann' }],
  ['invalid_request', { grant_type: 'refresh_token' }],
  ['invalid_grant', { grant_type: 'password', username: 'ann', password: 'ben-password' }],
])('the token endpoint answers %s to %j', async (error, form) => {
  expect(await (await post('/token', form)).json()).toMatchObject({ error });
});

test('a flood gets 429 with Retry-After', async () => {
  const { access_token } = await login('ben', 'opaque');
  const flood = async () => {
    const all = await Promise.all(Array.from({ length: 60 }, () => get(access_token)));
    return all.find(({ status }) => status === 429)?.headers.get('retry-after');
  };
  await expect.poll(flood, slowly).toBe('1');
});

test('without an optional service the response is partial', async () => {
  const { access_token } = await login('ann');
  for (const node of ['orders1', 'orders2']) await served.cluster.members.get(node)?.end();
  await expect
    .poll(async () => (await get(access_token)).json(), slowly)
    .toMatchObject({ parts: [{ service: 'users' }], missing: ['orders'] });
});
