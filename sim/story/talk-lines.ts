/** Conversations as lines of a story. */
import { list } from '../faults/index.ts';
import { exchangesText } from './exchanges.ts';
import type { Talk } from './talks.ts';

interface Line {
  /** When the first thing that is told of it was said. */
  readonly at: number;
  readonly from: number;
  readonly to: number[];
  readonly verb: string;
  readonly text: string;
}

export const isWorthALine = ({ exchanges }: Talk): boolean =>
  exchanges.some(({ isRoutine }) => !isRoutine);

/** Who asks the same of several nodes at once, and hears the same, has one line for it. */
const AT_ONCE_US = 20_000;

/** `worker-2 asks redis-1 and redis-2: get x → nil`, in order of time. */
export function talkMoments(
  talks: readonly Talk[],
  names: readonly string[],
  now: number,
): { at: number; text: string }[] {
  const lines = talks.flatMap((talk) => lineOf(talk, now)).toSorted((a, b) => a.at - b.at);
  const told: Line[] = [];
  for (const line of lines) {
    const twin = told.findLast(({ from }) => from === line.from);
    const isAlike = twin?.text === line.text && twin.verb === line.verb;
    if (isAlike && line.at - twin.at < AT_ONCE_US) twin.to.push(...line.to);
    else told.push(line);
  }
  return told.map(({ at, from, to, verb, text }) => {
    const nodes = [...new Set(to)].toSorted((a, b) => a - b);
    const others = nodes.map((node) => (node === from ? 'itself' : String(names[node])));
    return { at, text: `${names[from]} ${verb} ${list(others)}: ${text}` };
  });
}

function lineOf(talk: Talk, now: number): Line[] {
  const { from, to, exchanges, left } = talk;
  const text = exchangesText(exchanges, left, now);
  if (text === null) return [];
  const first = exchanges.find(({ isRoutine }) => !isRoutine) ?? exchanges[0];
  const asks = exchanges.some(({ isNotice, isRoutine }) => !isNotice && !isRoutine);
  return [{ at: first?.at ?? now, from, to: [to], verb: asks ? 'asks' : 'tells', text }];
}
