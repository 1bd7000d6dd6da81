/**
 * The pure functions of the gateway against plain definitions, and the strength of its client
 * condition.
 */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  call,
  createWorld,
  type FinishedRun,
  played,
  type World,
  work,
} from '../../../harness/model-api.ts';
import { apiGateway } from '../../../impl/api-gateway/api-gateway.ts';
import { decodePart, encodePart } from '../../../impl/api-gateway/jwt.ts';
import type { Operation, Tokens } from '../../../impl/api-gateway/message.ts';
import { findRoute } from '../../../impl/api-gateway/routes.ts';
import { build, expectedRoute, replayed, routes } from '../../../models/api-gateway/cluster.ts';
import { authorized } from '../../../models/api-gateway/properties.ts';
import { bearer, login, target, tokensOf } from '../../../models/api-gateway/workload.ts';

const runs = { seed: 47, numRuns: 300 };

test('routing agrees with regular expressions', () => {
  const segment = fc.constantFrom('orders', 'me', 'recent', '7', '', '.', '..', '{id}');
  const path = fc.array(segment, { maxLength: 3 }).map((segments) => `/${segments.join('/')}`);
  const property = fc.property(
    fc.constantFrom('GET', 'PUT', 'POST', 'get'),
    path,
    (method, text) => {
      const found = findRoute(routes, method, text);
      expect('status' in found ? found.status : found).toBe(expectedRoute(method, text));
    },
  );
  fc.assert(property, runs);
});

test("the parts of a JWT are Node's base64url, and a malformed one is undefined", () => {
  const property = fc.property(fc.string({ unit: 'grapheme' }), (sub) => {
    expect(encodePart({ sub })).toBe(Buffer.from(JSON.stringify({ sub })).toString('base64url'));
    expect(decodePart(encodePart({ sub }))).toEqual({ sub });
  });
  fc.assert(property, runs);
  for (const part of ['', '*', 'bnVsbA', '_w', 'ew']) expect(decodePart(part)).toBeUndefined();
});

const protocol = build(replayed);

function after(world: World, ...operations: readonly Operation[]): World {
  const all = work(...protocol.nodes);
  return (
    played(world, [all, ...operations.flatMap((one) => [call('alice', one), all])]) as FinishedRun
  ).world;
}

const loggedIn = after(createWorld(protocol), login('ann', 'signed'));
const { accessToken, refreshToken: token } = tokensOf(loggedIn.history)[0] as Tokens;

test.each([
  ['NoForge', 1, bearer('forged')],
  ['TenantIsolation', 0, login('ben', 'signed')],
  ['RefreshOnce', 3, { type: 'refresh', token }],
])('the condition detects a violation of %s', (broken, index, operation) => {
  const once = after(loggedIn, bearer(accessToken), { type: 'refresh', token });
  const honest = after(once, {
    type: 'refresh',
    token: tokensOf(once.history)[1]?.refreshToken ?? '',
  });
  const history = honest.history.map((entry, at) =>
    at === index ? { ...entry, operation } : entry,
  );
  expect(authorized.judge({ world: { ...honest, history }, steps: [] })).toMatchObject({
    broken,
  });
});

test('a line break in a path is refused, since it would make a signed request ambiguous', () => {
  expect(protocol.validateOperation?.(bearer('', target('GET /a\nb')), 'alice')).toMatch(
    /one line/,
  );
});

test('options that are out of range are refused by name', () => {
  const route = { method: 'GET', path: '/x', optional: [] } as const;
  expect(() => apiGateway({ ...replayed, lagTicks: 0 })).toThrow(/lagTicks/);
  expect(() => apiGateway({ ...replayed, routes: [{ ...route, required: ['mail'] }] })).toThrow(
    /mail/,
  );
  expect(() => apiGateway({ ...replayed, routes: [{ ...route, required: [] }] })).toThrow(
    /required/,
  );
});
