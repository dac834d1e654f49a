/** One entry of a log: its term or value in large type, and its quorums as dots. */
import type { GridCell } from '../../model/grid.ts';
import { termColour } from '../../model/palette.ts';
import type { Scene } from '../../model/scene.ts';
import { quorumIn, type Quorum } from '../../model/votes.ts';
import { shortened } from './messages.tsx';
import {
  epochWords,
  hasTerms,
  hasTick,
  isByValue,
  isEntry,
  isNoOp,
  valueColour,
} from './notation.ts';

/** Widths in em. A character is wider than in most fonts, so that a text is never cut off. */
export const CHARACTER = 0.63;
const DOT = 0.85;
const MARK = 0.5;

const PHASES = new Map([
  ['P', 'prepare'],
  ['C', 'commit'],
]);

interface Face {
  readonly heading: string;
  readonly note: string;
  readonly mark: string;
  readonly quorums: readonly Quorum[];
}

function faceOf(scene: Scene, cell: GridCell): Face {
  const { text, counts = [], epoch } = cell;
  const mark = hasTick(cell) ? ' ✓' : '';
  if (hasTerms(scene) && counts.length === 1 && counts[0] === `t${epoch}`)
    return { heading: `${epoch}`, note: isNoOp(text) ? '' : text, mark, quorums: [] };
  const isPbft = scene.protocol === 'pbft';
  const quorums = counts
    .flatMap((count) => quorumIn(count) ?? [])
    .map((one) => (isPbft ? { ...one, word: PHASES.get(one.word) ?? one.word } : one));
  // Beside a quorum there is no room for the epoch, which the node repeats.
  const others = counts
    .slice(quorums.length > 0 && epoch !== undefined ? 1 : 0)
    .filter((count) => quorumIn(count) === null);
  return { heading: text, note: epochWords(scene, others.join(' ')), mark, quorums };
}

/** In em. */
export function widthOf(scene: Scene, cell: GridCell): number {
  const { heading, note, quorums } = faceOf(scene, cell);
  const texts = [`${cell.at}`, heading].map(({ length }) => length * CHARACTER);
  const dots = quorums.map(({ word, needs }) => word.length * CHARACTER + needs * DOT);
  return Math.max(...texts, ...dots, note.length * CHARACTER + MARK) + 1;
}

function colourOf(scene: Scene, { text, epoch, conflicts }: GridCell): string | null {
  if (isByValue(scene) || (conflicts && epoch === undefined)) return valueColour(text);
  return epoch === undefined ? null : termColour(epoch);
}

export function Cell({ scene, cell, most }: { scene: Scene; cell: GridCell; most: number }) {
  const { heading, note, mark, quorums } = faceOf(scene, cell);
  const hasNote = `${note}${mark}` !== '' || (hasTerms(scene) && isEntry(cell));
  const colour = colourOf(scene, cell) ?? 'var(--faint)';
  const lines = Math.max(1, quorums.length + Number(hasNote));
  return (
    <td
      class={`slot ${cell.stage}`}
      style={{ '--colour': colour, '--lines': lines, '--characters': Math.max(1, heading.length) }}
      title={cell.text}
    >
      <span class={cell.epoch === undefined ? 'large plain' : 'large'}>
        {shortened(heading, most)}
      </span>
      {hasNote && (
        <span class="note">
          {shortened(note, most)}
          {mark}
        </span>
      )}
      {quorums.map(({ word, has, needs }) => (
        <span key={word} class="quorum" role="img" aria-label={`${word}: ${has} of ${needs}`}>
          <span>{shortened(word, most)}</span>
          {Array.from({ length: needs }, (_, i) => (
            <i key={i} class={i < has ? 'given' : ''} />
          ))}
        </span>
      ))}
    </td>
  );
}
