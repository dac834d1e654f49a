/** Tells what nodes have decided, and why, from the notes that their protocol writes. */
import type { Note, World } from '../../engine/index.ts';
import type { StoryLine } from '../../trace/index.ts';
import { count, byName, untilText } from './format.ts';
import { groupBy } from './group-by.ts';

/** A kind with more different sentences has one line. */
const MOST_SENTENCES = 4;
/** The rows that an overview should fill at most. A note takes about two. */
const ROWS = 22;
/** This many kinds have a line even in an overview that is full. */
const LEAST_KINDS = 3;
/** A Raft leader finds the end of a follower's log by these refusals, after almost any fault. */
export const BACKTRACKING: readonly string[] = ['log-gap', 'log-conflict'];
/** These come with nearly every change of leader, whose own line gives its reason. */
const ELECTING: readonly string[] = [
  'stale-leader',
  'stale-candidate',
  'vote-taken',
  'election-failed',
  'reject-ballot',
  'preempted',
  'join-view-change',
];
/** However rare it is, only this note says why PBFT leaves a view. */
const FIRST_KIND = 'view-timeout';

export interface NodeNote extends Note {
  readonly node: string;
  readonly at: number;
  readonly event: number;
}

/** Each kind has a line for each of its sentences, or one for all if those are many. */
export function noteLines(notes: readonly NodeNote[], shows: readonly string[]): StoryLine[] {
  return [...groupBy(notes, ({ kind }) => [kind])].flatMap(([kind, all]) => {
    const sentences = [...groupBy(all, ({ text }) => [text]).values()];
    const groups = sentences.length <= MOST_SENTENCES ? sentences : [all];
    const isShown = shows.includes(kind);
    return (isShown ? groups.flatMap(inTurns) : groups).map((group) => noteLine(group, isShown));
  });
}

/** The notes whose sentences `noteLines` prints. It only counts the others. */
export function quotedNotes(notes: readonly NodeNote[]): NodeNote[] {
  const lines = noteLines(notes, []);
  return notes.filter((note) => lines.some(({ text }) => text.includes(note.text)));
}

/** If nodes take long turns, as the holders of a lease do, each turn shows when it ends. */
function inTurns(notes: readonly NodeNote[]): (readonly NodeNote[])[] {
  let turn = 0;
  const turns = [
    ...groupBy(notes, ({ node }, i) => [node === notes[i - 1]?.node ? turn : ++turn]).values(),
  ];
  const areLong = turns.every(({ length }) => length > MOST_SENTENCES);
  return areLong && turns.length <= MOST_SENTENCES ? turns : [notes];
}

export interface NotesOverview {
  readonly lines: readonly StoryLine[];
  /** It counts the kinds that have no line. */
  readonly rest: string | null;
}

interface Context {
  readonly shows: readonly string[];
  readonly others: readonly StoryLine[];
  /** The event of the last change of leader in a run that passes, or -1. */
  readonly lastChange: number;
}

/**
 * The notes that `shows` names, and those at the facts of a violation, are always told. The other
 * notes of correct nodes get the room that the `others` lines leave, the most frequent kinds first.
 */
export function overviewOfNotes(
  { violation, correctNodes, protocol }: World,
  all: readonly NodeNote[],
  { shows, others, lastChange }: Context,
): NotesOverview {
  const correct = new Set(correctNodes.map(({ id }) => id));
  const named = new Set(violation && [violation, ...violation.facts].map(({ event }) => event));
  const reasons = all.filter(({ event }) => named.has(event));
  const notes = all.filter(
    ({ event }) => !named.has(event) && event < (violation?.event ?? Infinity),
  );
  const shown = notes.filter(({ kind }) => shows.includes(kind));
  const routine = protocol.name === 'raft' && violation === null ? BACKTRACKING : [];
  const further = notes
    .filter(
      ({ kind, node }) => correct.has(node) && !shows.includes(kind) && !routine.includes(kind),
    )
    .filter(({ kind, event }) => event > lastChange || !ELECTING.includes(kind));
  const main = [...noteLines(reasons, shows), ...noteLines(shown, shows)];
  const rows = others.reduce((sum, { details }) => sum + 1 + details.length, 0);
  const room = Math.max(LEAST_KINDS, Math.floor((ROWS - rows) / 2) - main.length);
  const whole = noteLines(further, []);
  if (whole.length <= room) return { lines: [...main, ...whole], rest: null };
  const news = further.filter(({ kind }) => lastChange < 0 || !ELECTING.includes(kind));
  const kinds = [...groupBy(news, ({ kind }) => [kind])].toSorted(
    ([one, a], [other, b]) =>
      Number(other === FIRST_KIND) - Number(one === FIRST_KIND) || b.length - a.length,
  );
  // A failure may have its cause in a rare note.
  const left = violation === null && kinds.length > room + 1 ? kinds.splice(room) : [];
  const omitted = left.reduce((sum, [, notes]) => sum + notes.length, 0);
  return {
    lines: [...main, ...kinds.map(([, same]) => noteLine(same, false))],
    rest:
      left.length === 0
        ? null
        : `${count(omitted, 'note')} of other kinds are omitted; -v shows every event`,
  };
}

/** `n2 refuses ballot 1.n1: it has promised 1.n3 (4 times at n2 n3, until 330 ms)` */
function noteLine(notes: readonly NodeNote[], isShown: boolean): StoryLine {
  const { at, event, node, text } = notes[0] as NodeNote;
  const line = { at, event, text: `${node} ${text}${repeatsText(notes, isShown)}`, details: [] };
  return isShown ? { ...line, mark: 'fact' } : line;
}

function repeatsText(notes: readonly NodeNote[], isShown: boolean): string {
  const first = notes[0] as NodeNote;
  const last = notes.at(-1) as NodeNote;
  if (first === last) return '';
  const nodes = [...new Set(notes.map(({ node }) => node))].toSorted(byName);
  const where = nodes.length === 1 ? '' : ` at ${nodes.join(' ')}`;
  const until = untilText(first.at, last.at);
  if (notes.some(({ text }) => text !== first.text)) {
    if (isShown) return ` (${notes.length} like this${where}${until})`;
    return ` (and ${notes.length - 1} similar${until})`;
  }
  if (nodes.length < notes.length) return ` (${notes.length} times${where}${until})`;
  return ` (also ${nodes.filter((node) => node !== first.node).join(' ')}${until})`;
}
