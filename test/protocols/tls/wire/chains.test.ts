/**
 * Our client accepts the certificate chains that node:tls accepts. The `openssl` command issues
 * them.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect as connectTcp } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import { connect, createServer } from 'node:tls';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { tlsNode } from '../../../../impl/runtime/tls-stream.ts';
import { rsa } from '../certificates.ts';

const cwd = mkdtempSync(join(tmpdir(), 'lockstep-chains-'));
afterAll(() => rmSync(cwd, { recursive: true }));
const root = { cert: rsa.certificate as string, key: rsa.key as string };
let serial = 10;

/** A certificate for localhost, followed by those of its issuers. */
function issue(extension = '', { by = root, digest = 'sha256', curve = 'P-256' } = {}) {
  const run = (line: string) =>
    execFileSync('openssl', line.split(' '), { cwd, encoding: 'utf8', stdio: 'pipe' });
  writeFileSync(join(cwd, 'issuer'), `${by.cert}\n${by.key}`);
  writeFileSync(join(cwd, 'extensions'), `subjectAltName=DNS:localhost\n${extension}\n`);
  run(
    `req -newkey ec -pkeyopt ec_paramgen_curve:${curve} -nodes -keyout key -out request -subj /CN=n${++serial}`,
  );
  const cert = run(
    `x509 -req -in request -CA issuer -set_serial ${serial} -${digest} -extfile extensions`,
  );
  return { cert: cert + (by === root ? '' : by.cert), key: readFileSync(join(cwd, 'key'), 'utf8') };
}

const isCa = 'basicConstraints=critical,CA:TRUE';
const below = (extension: string, by = root) => issue('', { by: issue(extension, { by }) });
function withStranger() {
  const { cert, key } = below(isCa);
  return { key, cert: cert.replace(/END CERTIFICATE-+\s+/, (end) => end + issue().cert) };
}

describe.skipIf(spawnSync('openssl', ['version']).error)('a chain', () => {
  test.each([
    ['for servers', true, () => issue('extendedKeyUsage=critical,serverAuth')],
    ['with an unknown extension', true, () => issue('1.2.3.4=ASN1:NULL')],
    ['with a certificate that is not on the path', true, withStranger],
    ['at its length limit', true, () => below(`${isCa},pathlen:0`)],
    ['beyond its length limit', false, () => below(isCa, issue(`${isCa},pathlen:0`))],
    ['for clients', false, () => issue('extendedKeyUsage=clientAuth')],
    ['from an issuer for clients', false, () => below(`${isCa}\nextendedKeyUsage=clientAuth`)],
    ['with a key that may not sign', false, () => issue('keyUsage=critical,cRLSign')],
    ['with an unknown critical extension', false, () => issue('1.2.3.4=critical,ASN1:NULL')],
    ['for other names', false, () => below(`${isCa}\nnameConstraints=permitted;DNS:a.test`)],
    ['signed with MD5', false, () => issue('', { digest: 'md5' })],
  ])('%s is accepted: %s', async (_, isAccepted, make) => {
    const ciphers = 'TLS_AES_128_GCM_SHA256:DEFAULT@SECLEVEL=0';
    const server = createServer({ ...make(), ciphers }, (socket) => {
      socket.on('error', () => {}).pipe(socket);
    });
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const address = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
    const ca = [root.cert];
    const hears = async (stream: Duplex) =>
      (await text(stream.end('hello')).catch(String)) === 'hello';
    expect(await hears(connect({ ...address, ca, servername: 'localhost' }))).toBe(isAccepted);
    expect(await hears(tlsNode({ ca }).connect(connectTcp(address), 'localhost'))).toBe(isAccepted);
  });

  test('with a key that our server cannot use is refused at the start', () => {
    expect(() => tlsNode(issue('', { curve: 'P-384' }))).toThrow('Ed25519, P-256 or RSA');
  });
});
