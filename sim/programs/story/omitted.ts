/** Says what a story leaves out, so that a reader can tell that from what did not happen. */
import { list } from '../../faults/index.ts';
import { count } from '../../report/story/index.ts';
import type { Phase } from './phases.ts';
import type { Line } from './timeline.ts';
import { isUndecoded } from './undecoded.ts';
import { groupBy } from '../../report/story/index.ts';

/** Each in the singular and the plural. */
const NAMES = {
  start: ['line of the start', 'lines of the start'],
  'earlier read': ['line of an earlier final read', 'lines of earlier final reads'],
  fault: ['fault', 'faults'],
  process: ['start or exit', 'starts and exits'],
  operation: ['start or end of an operation', 'starts and ends of operations'],
  state: ['change of state', 'changes of state'],
  statement: ['SQL statement', 'SQL statements'],
  message: ['message', 'messages'],
  unreceived: ['message that never arrived', 'messages that never arrived'],
  undecoded: ['binary message', 'binary messages'],
  connection: ['change of a connection', 'changes of connections'],
  timer: ['late timer', 'late timers'],
  disk: ['file write', 'file writes'],
  log: ['log line', 'log lines'],
} as const;

function kindOf(line: Line): keyof typeof NAMES {
  if (line.isUnreceived === true) return 'unreceived';
  if (isUndecoded(line)) return 'undecoded';
  return line.transaction === undefined ? line.kind : 'statement';
}

/**
 * `… 21 other lines omitted: 12 messages and 9 file writes`. `flooded`: the number of lines from
 * the middle of very long logs. `isScored`: scores have chosen the lines that are shown.
 */
export function omittedTexts(
  omitted: readonly Line[],
  flooded = 0,
  isScored = false,
  phases?: ReadonlyMap<Line, Phase>,
): string[] {
  const groups: ReadonlyMap<string, Line[]> = groupBy(omitted, (line) => [
    phases?.get(line) ?? kindOf(line),
  ]);
  const parts = Object.entries(NAMES).flatMap(([kind, [one, many]]) => {
    const length = (groups.get(kind)?.length ?? 0) + (kind === 'log' ? flooded : 0);
    return length === 0 ? [] : [count(length, one, many)];
  });
  const all = count(omitted.length + flooded, 'other line');
  const texts = [
    ...(isScored ? ['the run is long, so scores chose these lines'] : []),
    ...(parts.length > 0 ? [`${all} omitted: ${list(parts)}`] : []),
  ];
  return texts.length === 0 ? [] : [`… ${texts.join('; ')}`];
}
