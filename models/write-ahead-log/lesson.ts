/** The picture of the store: its log, and each page in memory and on disk. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { LogRecord } from '../../impl/write-ahead-log/record.ts';
import type { Store } from '../../impl/write-ahead-log/store.ts';
import { nodesWith, rowOf, toneOf, valueText } from '../lib/picture.ts';

function recordText(record: LogRecord): string {
  if (record.type === 'update') return `${record.page}=${valueText(record.after)}`;
  return `${record.type} ${record.type === 'undo' ? record.page : record.tx}`;
}

function pagesOf({ mem, home, flushing }: Store): Widget {
  const rows = [...mem].map(([page, { value, lsn }]) => {
    const isClean = (home.get(page) ?? 0) === lsn;
    const stale = flushing?.page === page ? 'being written' : 'older';
    const cells: Cell[] = [
      { text: valueText(value) },
      { text: lsn > 0 ? `${lsn}` : '–' },
      { text: isClean ? 'the same' : stale, tone: toneOf(isClean) },
    ];
    return { label: page, cells };
  });
  return { kind: 'table', title: 'Pages', columns: ['in memory', 'log record', 'on disk'], rows };
}

function picture(world: World): readonly Widget[] {
  return nodesWith<Store>(world, 'mem').flatMap((node): Widget[] => {
    const { log, mode } = node.state;
    const cells = log.entries.map((record, offset) => ({
      text: recordText(record),
      group: record.tx,
      tone: toneOf(log.start + offset <= log.synced),
    }));
    const rows = [{ ...rowOf(node, mode, cells), first: log.start }];
    return [{ kind: 'log', title: 'Log (solid: synced)', rows }, pagesOf(node.state)];
  });
}

export const lesson: Lesson = { picture };
