/**
 * The HTTP API of `lockstep run api-gateway --listen`, with real signatures. The token endpoints
 * follow OAuth 2.0 (RFC 6749).
 */
import type {
  AdapterCall,
  HttpRequest,
  HttpResponse,
  HttpRoute,
  ListenScope,
} from 'lockstep/model';
import type { Credential, Operation, Refusal, Result } from '../../impl/api-gateway/message.ts';
import { settingsOf } from '../../impl/api-gateway/options.ts';
import type { Route } from '../../impl/api-gateway/routes.ts';
import { build, clusterOf, routes } from './cluster.ts';

type Handled = HttpResponse | AdapterCall<HttpResponse>;

const secondsOf = (ticks: number, { tickMillis }: HttpRequest): number =>
  (ticks * tickMillis) / 1000;

const oauthError = (error: string, description: string): HttpResponse => ({
  status: 400,
  json: { error, error_description: description },
});

/** An operation of the authorization server. */
function authCall(request: HttpRequest, operation: Operation): Handled {
  const ok = (result: Result): HttpResponse => {
    if (result.type === 'error')
      return result.status === 401
        ? oauthError('invalid_grant', result.reason)
        : { status: result.status, problem: result.reason };
    if (result.type === 'keys') {
      const common = { kty: 'OKP', crv: 'Ed25519', alg: 'EdDSA', use: 'sig' };
      return {
        status: 200,
        json: {
          keys: result.keys.map(({ key, publicKey }) => ({
            ...common,
            kid: `${key}`,
            x: publicKey,
          })),
        },
      };
    }
    if (result.type !== 'tokens') return { status: 500, problem: 'an unexpected result' };
    const json = {
      access_token: result.accessToken,
      token_type: 'Bearer',
      expires_in: Math.floor(secondsOf(result.ticks, request)),
      refresh_token: result.refreshToken,
    };
    return { status: 200, headers: [['Cache-Control', 'no-store']], json };
  };
  return { operation, ok };
}

function token(request: HttpRequest): Handled {
  const form = new URLSearchParams(request.text);
  const user = form.get('username');
  const password = form.get('password');
  const kind = form.get('format') ?? 'signed';
  const grant = form.get('grant_type');
  const refreshToken = form.get('refresh_token');
  if (grant === 'refresh_token')
    return refreshToken === null
      ? oauthError('invalid_request', 'refresh_token is missing')
      : authCall(request, { type: 'refresh', token: refreshToken });
  if (grant !== 'password')
    return oauthError('unsupported_grant_type', 'grant_type must be password or refresh_token');
  if (user === null || password === null)
    return oauthError('invalid_request', 'username or password is missing');
  if (kind !== 'signed' && kind !== 'opaque')
    return oauthError('invalid_request', 'format must be signed or opaque');
  return authCall(request, { type: 'login', user, password, kind });
}

/** `Bearer <token>`, or `HMAC <user>:<tick of the Unix epoch>:<signature>`. */
function credentialIn(header = ''): Credential | undefined {
  const [, bearer] = /^Bearer +(\S+)$/i.exec(header) ?? [];
  if (bearer !== undefined) return { type: 'bearer', token: bearer };
  const [, user, at, signature = ''] = /^HMAC +([^\s:]+):(\d{1,15}):(\S+)$/i.exec(header) ?? [];
  return user === undefined ? undefined : { type: 'signature', user, at: Number(at), signature };
}

function refused(
  { status, reason: problem, waitTicks = 0 }: Refusal,
  request: HttpRequest,
): HttpResponse {
  if (status === 401)
    return { status, problem, headers: [['WWW-Authenticate', 'Bearer error="invalid_token"']] };
  if (status !== 429) return { status, problem };
  return {
    status,
    problem,
    headers: [['Retry-After', `${Math.ceil(secondsOf(waitTicks, request))}`]],
  };
}

const object = (...required: string[]) => ({ type: 'object', required });

/**
 * The gateway routes the call again by itself. This route describes it, and turns HTTP into an
 * operation.
 */
function apiRoute({ method, path, required, optional }: Route): HttpRoute {
  return {
    method,
    path,
    summary: `Compose the parts of ${[...required, ...optional.map((name) => `${name} (optional)`)].join(' and ')}`,
    parameters: path.includes('{id}') ? [{ name: 'id', in: 'path', example: '7' }] : [],
    security: 'bearer',
    responses: {
      200: {
        description: 'The parts, the services that did not reply, and whether versions differ',
        json: object('parts', 'missing', 'mixed'),
      },
      401: {
        description: 'The credential is missing or not valid',
        headers: { 'WWW-Authenticate': 'The scheme to use' },
      },
      404: { description: 'The path has a dot segment' },
      429: {
        description: 'The user has exceeded the rate limit',
        headers: { 'Retry-After': 'The seconds until a call can pass' },
      },
    },
    handle(request) {
      const credential = credentialIn(request.header('authorization'));
      if (credential === undefined)
        return {
          status: 401,
          problem: 'a credential is needed',
          headers: [['WWW-Authenticate', 'Bearer']],
        };
      if (request.text === undefined) return { status: 400, problem: 'the body must be UTF-8' };
      const [target = ''] = request.target.split('?');
      return {
        operation: {
          type: 'call',
          credential,
          method,
          path: target,
          body: request.text,
        } satisfies Operation,
        ok(result: Result) {
          if (result.type === 'error') return refused(result, request);
          const { type: _, ...json } = result;
          return { status: 200, json };
        },
      };
    },
  };
}

const formOf = (example: string) => ({
  mediaType: 'application/x-www-form-urlencoded',
  schema: { type: 'string' },
  example,
});
const invalid = { description: 'The request or its grant is not valid', json: { type: 'object' } };
const loginForm = 'grant_type=password&username=ann&password=ann-password';

const authRoutes: readonly HttpRoute[] = [
  {
    method: 'POST',
    path: '/token',
    summary: 'Log in with a password (format=opaque for an opaque token), or use a refresh token',
    body: formOf(loginForm),
    responses: {
      200: {
        description: 'An access token and a refresh token',
        json: object('access_token', 'token_type', 'expires_in', 'refresh_token'),
      },
      400: invalid,
    },
    handle: token,
  },
  {
    method: 'POST',
    path: '/revoke',
    summary: 'Revoke the session of a refresh token',
    body: formOf('token=refresh.1.1.0.example'),
    responses: {
      200: { description: 'The session is revoked' },
      401: { description: 'This is no refresh token' },
      400: invalid,
    },
    handle(request) {
      const given = new URLSearchParams(request.text).get('token');
      if (given === null) return oauthError('invalid_request', 'token is missing');
      return {
        operation: { type: 'revoke', token: given } satisfies Operation,
        ok: (result: Result) =>
          result.type === 'error' ? refused(result, request) : { status: 200 },
      };
    },
  },
  {
    method: 'GET',
    path: '/.well-known/jwks.json',
    summary: 'The public keys of unexpired tokens',
    responses: { 200: { description: 'A JSON Web Key Set', json: object('keys') } },
    handle: (request) => authCall(request, { type: 'keys' }),
  },
];

export const listen: ListenScope = {
  protocol({ clients, servers = 2, tickMillis, secret, cryptography }) {
    const cluster = clusterOf(servers, 2);
    return build(
      settingsOf({
        ...cluster,
        clients: [...cluster.clients, ...clients],
        secret,
        cryptography,
        secondTicks: 1000 / tickMillis,
      }),
    );
  },
  adapter: {
    type: 'http',
    routes: [...authRoutes, ...routes.map(apiRoute)],
    examples: [['-d', loginForm, '/token'], ['/.well-known/jwks.json']],
  },
};
