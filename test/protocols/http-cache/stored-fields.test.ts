import { expect, test } from 'vitest';
import { lockstep } from '../../cli/command.ts';

test('the specification lets a 304 remove the Age of the stored response', async () => {
  const file = 'test/protocols/http-cache/revalidated-age.json';
  const { stdout } = await lockstep(['replay', 'http-cache', '--file', file]);
  expect(stdout).toMatch(/^20 events\n.*\[ok\]/s);
});
