/** textbook-closing.ndjson was recorded while closing was still a part of TextbookTcp.tla. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { lockstep } from '../../cli/command.ts';

const trace = fileURLToPath(new URL('textbook-closing.ndjson', import.meta.url));

test('a released trace that closes a connection is still valid', async () => {
  const { stdout } = await lockstep(['validate', 'tcp/textbook', trace, '--json']);
  expect(JSON.parse(stdout).verdict).toBe('ok');
});

test('its events still replay, without a migration', async () => {
  const [, ...lines] = readFileSync(trace, 'utf8').trimEnd().split('\n');
  const events = JSON.stringify(lines.map((line) => JSON.parse(line).event));
  expect(events).toContain('"Fin"');
  const { stdout } = await lockstep(['replay', 'tcp/textbook', '--token', events, '--json']);
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'ok', ignored: 0 });
});
