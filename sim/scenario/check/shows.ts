/** Checks that each item of `shows` is a kind of note of the protocol, or a condition. */
import type { ProtocolEntry } from '../catalogue.ts';
import { conditionForms, parseCondition } from '../schema/condition.ts';
import { nodeProblem, type Names } from '../schema/nodes.ts';
import { nearest } from '../suggest.ts';
import type { Located } from './issues.ts';

export function checkShows(
  shows: readonly string[] | undefined,
  entry: ProtocolEntry | undefined,
  names: Names,
): Located[] {
  if (shows === undefined || entry === undefined) return [];
  const kinds = Object.keys(entry.create([]).notes ?? {});
  return shows.flatMap((item, i) =>
    problemsOf(item, kinds, names).map((message): Located => ({
      path: ['shows', i],
      at: 'value',
      message,
    })),
  );
}

function problemsOf(item: string, kinds: readonly string[], names: Names): string[] {
  const condition = parseCondition(item);
  if (kinds.includes(item)) {
    if (typeof condition === 'string') return [];
    return [`"${item}" is both a kind of note and a condition; rename the kind`];
  }
  if (typeof condition === 'string') {
    return [`"${item}" is neither a kind of note nor a condition; ${remedyFor(item, kinds)}`];
  }
  const among = 'among' in condition ? (condition.among ?? []) : [];
  return among.flatMap((name) => nodeProblem(name, names) ?? []);
}

/** A copy of an example has the `shows` of the example's protocol. */
const MAY_DELETE = 'you may delete the line with `shows`';

function remedyFor(item: string, kinds: readonly string[]): string {
  const near = nearest(item, [...kinds, ...conditionForms]);
  if (near !== null) return `${MAY_DELETE}, or did you mean ${near}?`;
  const declared =
    kinds.length === 0 ? 'this protocol declares no `notes`' : `kinds: ${kinds.join(', ')}`;
  const known = `${declared}; conditions: ${conditionForms.join(' · ')}`;
  return `${MAY_DELETE} (${known})`;
}
