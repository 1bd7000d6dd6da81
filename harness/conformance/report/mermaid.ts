/**
 * Draws a run as a Mermaid sequence diagram, for READMEs and issue trackers. Mermaid has one line
 * for each message, so a message is drawn where it arrives or is lost. Local events become notes.
 */

import { printable } from '../../printable.ts';
import { type Arrow, type Scene, timedEvent } from '../result/scene.ts';

/**
 * Formats a run as a Mermaid sequence diagram.
 *
 * @param scene The `scene` of a failure, or the `sample` of a replay result.
 * @returns The diagram's source, without a code fence.
 * @example
 * const { failure } = await replayModel(model, project);
 * if (failure?.scene !== undefined) console.log(mermaid(failure.scene));
 */
export function mermaid(scene: Scene): string {
  const ends = new Map<number, Arrow[]>();
  for (const arrow of scene.arrows) {
    if (arrow.ended !== undefined) ends.set(arrow.ended, [...(ends.get(arrow.ended) ?? []), arrow]);
  }
  const lines = ['sequenceDiagram'];
  for (const node of scene.nodes) lines.push(`  participant ${idOf(node)} as ${clean(node)}`);
  for (const [index, step] of scene.steps.entries()) {
    const { node, type, action, forbidden } = step;
    const event = timedEvent(step);
    const known = scene.nodes.includes(node);
    const what = [action, forbidden === true ? 'NOT ALLOWED' : undefined].filter(Boolean).join(' ');
    for (const { source, dest, label, fate } of ends.get(index) ?? []) {
      const head = fate === 'delivered' ? '->>' : '-x';
      lines.push(`  ${idOf(source)}${head}${idOf(dest)}: ${clean(label)}`);
    }
    const note =
      type === 'deliver' || type === 'drop' ? what : [event, what].filter(Boolean).join(': ');
    if (note === '') continue;
    const over = known ? idOf(node) : spanOf(scene);
    lines.push(`  Note over ${over}: ${clean(note)}`);
  }
  return `${lines.join('\n')}\n`;
}

function spanOf({ nodes }: Scene): string {
  return [...new Set([nodes[0], nodes.at(-1)])].map((node) => idOf(node ?? '')).join(',');
}

/** A node name may be a Mermaid keyword (`end`) or contain any character. */
function idOf(node: string): string {
  return `n_${node.replace(/\W/g, (character) => `_${character.charCodeAt(0)}_`)}`;
}

/** Escapes the characters that Mermaid interprets, and removes line breaks. */
function clean(text: string): string {
  return printable(text.replace(/\s+/g, ' ')).replace(/[#;<>&]/g, (c) => `#${c.charCodeAt(0)};`);
}
