/** The gaps of checks of programs that ran, but could not have seen what they are for. */
import { countsOf, hasFact, namesIn, type Tally } from '../engine/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import { askedFor } from './asked.ts';

export function blindCheckGaps(tally: Readonly<Tally>): Reason[] {
  const nodes = namesIn(tally, 'node-silent').filter((id) => !hasFact(tally, 'node-replied', id));
  const isUnlisted = tally['commit-unlisted'] && !tally['commit-listed'];
  const [request] = namesIn(tally, 'abandoned');
  const [operation] = namesIn(tally, 'operation-dropped');
  return [
    ...silentNodeGaps(tally),
    ...(nodes.length === 0 ? [] : [reason('node-never-replied', { nodes })]),
    ...(isUnlisted ? [reason('commits-never-listed', {})] : []),
    ...(request === undefined ? [] : [reason('request-abandoned', { request })]),
    ...(operation === undefined ? [] : [reason('operation-left-open', { operation })]),
    ...ignoredResults(tally),
  ];
}

/** If no run had a verdict, that is the reason of the whole test. */
function silentNodeGaps(tally: Readonly<Tally>): Reason[] {
  const [why] = namesIn(tally, 'node-unchecked');
  if (why === undefined || !tally.conclusive) return [];
  const runs = Object.values(countsOf(tally, 'node-unchecked')).reduce((sum, n) => sum + n, 0);
  const asked = askedFor(2 * runs > (tally.runs ?? 0) ? ['workload'] : []);
  return [reason('node-fell-silent', { runs, why, ...asked })];
}

/** A short `finally` may end with a query, whose answer it then returns by accident. */
function ignoredResults(tally: Readonly<Tally>): Reason[] {
  const [result] = namesIn(tally, 'result-ignored');
  if (result !== undefined) {
    return [reason('finally-result-ignored', { result, ...askedFor(['finally']) })];
  }
  if (tally['answer-ignored'] === undefined) return [];
  return [reason('finally-result-ignored', { result: 'the answer of a service' })];
}
