/** Says what a story leaves out, so that a reader can tell that from what did not happen. */
import { list, ms } from '../../faults/index.ts';
import { count, some } from './format.ts';
import type { Line } from './timeline.ts';
import { isUndecoded } from './undecoded.ts';
import { groupBy } from './words.ts';

/** Each in the singular and the plural. */
const NAMES = {
  fault: ['fault', 'faults'],
  process: ['start or exit', 'starts and exits'],
  operation: ['start or end of an operation', 'starts and ends of operations'],
  state: ['change of state', 'changes of state'],
  statement: ['SQL statement', 'SQL statements'],
  message: ['message', 'messages'],
  unreceived: ['message that never arrived', 'messages that never arrived'],
  undecoded: ['binary message', 'binary messages'],
  connection: ['change of a connection', 'changes of connections'],
  disk: ['file write', 'file writes'],
  log: ['log line', 'log lines'],
} as const;

function kindOf(line: Line): keyof typeof NAMES {
  if (line.isUnreceived === true) return 'unreceived';
  if (isUndecoded(line)) return 'undecoded';
  return line.transaction === undefined ? line.kind : 'statement';
}

/**
 * `… 21 other lines omitted: 12 messages and 9 file writes`. `lines`: all of the run, except the
 * `flooded` lines from the middle of very long logs.
 */
export function omittedText(
  omitted: readonly Line[],
  lines: readonly Line[],
  kept: ReadonlySet<Line>,
  flooded: number,
): string {
  const groups: ReadonlyMap<string, Line[]> = groupBy(omitted, (line) => [kindOf(line)]);
  const parts = Object.entries(NAMES).flatMap(([kind, [one, many]]) => {
    const length = (groups.get(kind)?.length ?? 0) + (kind === 'log' ? flooded : 0);
    return length === 0 ? [] : [count(length, one, many)];
  });
  const all = count(omitted.length + flooded, 'other line');
  return `… ${all} omitted: ${list(parts)}${wholeText(lines, kept)}`;
}

/** In a request that is shown whole, a missing lock or ROLLBACK was never sent. */
function wholeText(lines: readonly Line[], kept: ReadonlySet<Line>): string {
  const calls = lines.filter(
    ({ request, touch, transaction }) => request && kept.has(request) && (touch ?? transaction),
  );
  if (calls.length === 0) return '';
  const cut = new Set(calls.filter((call) => !kept.has(call)).map(({ request }) => request));
  const times = [...cut].map((request) => ms(request?.at ?? 0));
  const except = cut.size === 0 ? '' : `, except at ${some(times)}`;
  return `; each request above has all its calls${except}`;
}
