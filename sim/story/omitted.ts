/** Says what a story leaves out, so that a reader can tell that from what did not happen. */
import { list } from '../faults/index.ts';
import { count } from './format.ts';
import type { Line } from './timeline.ts';
import { groupBy } from './words.ts';

/** Each in the singular and the plural. */
const NAMES = {
  fault: ['fault', 'faults'],
  process: ['start or exit', 'starts and exits'],
  state: ['change of state', 'changes of state'],
  statement: ['SQL statement', 'SQL statements'],
  message: ['message', 'messages'],
  unreceived: ['message that never arrived', 'messages that never arrived'],
  connection: ['change of a connection', 'changes of connections'],
  disk: ['file write', 'file writes'],
  log: ['log line', 'log lines'],
} as const;

const kindOf = ({ kind, transaction, isUnreceived }: Line): keyof typeof NAMES =>
  isUnreceived === true ? 'unreceived' : transaction === undefined ? kind : 'statement';

/** `… 21 other lines omitted: 12 messages and 9 file writes` */
export function omittedText(omitted: readonly Line[], kept: ReadonlySet<Line>): string {
  const groups: ReadonlyMap<string, Line[]> = groupBy(omitted, (line) => [kindOf(line)]);
  const parts = Object.entries(NAMES).flatMap(([kind, [one, many]]) => {
    const { length } = groups.get(kind) ?? [];
    return length === 0 ? [] : [count(length, one, many)];
  });
  const isOfShown = ({ request, touch, transaction }: Line) =>
    request !== undefined && kept.has(request) && (touch ?? transaction) !== undefined;
  const ofShown = omitted.filter(isOfShown).length;
  const requests = ![...kept].some(isOfShown)
    ? ''
    : `; ${ofShown === 0 ? 'none' : ofShown} of them for the requests above`;
  return `… ${count(omitted.length, 'other line')} omitted: ${list(parts)}${requests}`;
}
