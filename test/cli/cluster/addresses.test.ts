/**
 * A cluster on several machines: what its file of addresses may say, and two halves that find each
 * other.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { clusterAddressesOf } from '../../../scripts/cluster/addresses.ts';
import { Cluster } from '../../../scripts/cluster/cluster.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { isWhole } from '../../effort.ts';
import { temporaryFolder } from '../../runtime/temporary-folder.ts';
import { freePort } from '../free-port.ts';

const model = await locateModel('idempotency-keys');
const { protocol } = model.replay;

/** The paths of both files, with these addresses. */
function files(addresses: unknown) {
  const folder = temporaryFolder();
  const [file, secret] = ['addresses.json', 'secret'].map((name) => join(folder, name));
  writeFileSync(file as string, JSON.stringify(addresses));
  writeFileSync(secret as string, 'a secret of this test\n');
  return { addresses: file as string, secret: secret as string };
}

test('the file has an address for each node, and the flags must be given together', () => {
  const all = Object.fromEntries(
    protocol.nodes.map((node, index) => [node, `host:${7001 + index}`]),
  );
  const [first = ''] = protocol.nodes;
  const asked = (data: unknown, here = [first]) =>
    clusterAddressesOf(protocol, { ...files(data), here });
  expect(asked({ ...all, [first]: '[::1]:80' })?.addresses.get(first)).toEqual({
    host: '::1',
    port: 80,
  });
  for (const wrong of [null, [], {}, { ...all, [first]: 'host' }, { ...all, [first]: 'host:0' }])
    expect(() => asked(wrong)).toThrow(`no host:port address for ${first}`);
  expect(() => asked(all, ['nobody'])).toThrow('there is no node nobody');
  expect(() => clusterAddressesOf(protocol, { here: [first] })).toThrow('must be given together');
  const withText = { ...files(all), here: [first], secret: 'hunter2' };
  expect(() => clusterAddressesOf(protocol, withText)).toThrow(/^(?!.*hunter2)--secret must name/);
  expect(clusterAddressesOf(protocol, {})).toBeUndefined();
});

test.runIf(isWhole)('two halves of a cluster with one secret are one cluster', async () => {
  const ports = await Promise.all(protocol.nodes.map(freePort));
  const addresses = protocol.nodes.map((node, index) => [node, `127.0.0.1:${ports[index]}`]);
  const paths = files(Object.fromEntries(addresses));
  const [client = ''] = protocol.clients;
  const others = protocol.nodes.filter((node) => node !== client);
  const halves = [[client], others].map((here) => {
    const places = clusterAddressesOf(protocol, { ...paths, here });
    return new Cluster(model, { tickMillis: 10, places, onEnd: () => {} });
  });
  // Made first, so that they are removed after the nodes have ended.
  const folders = halves.map(temporaryFolder);
  onTestFinished(async () => void (await Promise.all(halves.map((half) => half.end()))));
  await Promise.all(halves.map((half, index) => half.open(folders[index] as string)));
  // The client is alone in its half, and the others answer it.
  const outcome = await halves[0]?.call(client, { type: 'balance', account: 'alice' });
  expect(outcome).toEqual({ type: 'ok', output: 0 });
});
