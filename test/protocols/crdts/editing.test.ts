/** The cost of editing a long text, and the check of the schema. */
import { expect, test } from 'vitest';
import { crdts } from '../../../impl/crdts/crdts.ts';
import { ClockedCluster } from '../../clocked-cluster.ts';

test('neighbouring deletions, and the deletion of text just typed, travel as deltas', () => {
  const cluster = new ClockedCluster(crdts({ text: 'Rga' }, ['a', 'b']));
  cluster.driver.apply({ type: 'input', node: 'a', input: { type: 'begin', incarnation: 1 } });
  const edit = (update: object): string =>
    (cluster.ask('a', { type: 'update', object: 'text', update }) as { output: { dot: string } })
      .output.dot;
  const dots = [''];
  const type = (): number => dots.push(edit({ type: 'insert', after: dots.at(-1), elem: 'x' }));
  const remove = (at: number): string => edit({ type: 'delete', target: dots[at] });
  for (let count = 0; count < 640; count++) type();
  cluster.run(12);
  const sent = new Set<string>();
  cluster.onSend = (message) => sent.add(message.type);
  remove(100);
  cluster.run(9);
  remove(101);
  type();
  type();
  remove(642);
  remove(641);
  cluster.run(9);
  expect([...sent]).toEqual(['Delta']);
  const read = (node: string) => cluster.ask(node, { type: 'read', object: 'text' });
  expect(read('b')).toEqual(read('a'));
});

test('an unknown type is refused by name', () => {
  expect(() => crdts({ cart: 'ORSet' as never }, ['a', 'b'])).toThrow('schema.cart must be one of');
});
