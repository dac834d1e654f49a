/** What a reader must know to compare the figures of a table. */
import { isMapping } from '../../../engine/index.ts';
import { list } from '../../../faults/index.ts';
import { draftOf } from '../../../load/run/index.ts';
import { attemptTimeoutMs, Draft } from '../../../scenario/index.ts';
import { figureText } from '../../../trace/metrics/index.ts';
import type { OpenPoint } from './open.ts';
import type { StudyResult } from './result.ts';
import { knownFigures } from './table.ts';

/** Keys that Schism writes for itself, and a user would not state. */
const MARKS = new Set(['default_clients', 'advised', 'outages', 'name']);

export function notesOf(result: StudyResult): string[] {
  const { keys, points, opened } = result;
  const figures = knownFigures(result);
  if (figures.length === 0) {
    const isWanted = keys.length > 0 && result.done > 0;
    return isWanted ? ['There are no figures: no run recorded an operation or a leader.'] : [];
  }
  const isLacking = points.some(({ summary, done }) =>
    figures.some(({ name }) => summary.estimates[name]?.runs !== done),
  );
  const latencies = opened.map(({ open }) => {
    const { latency_ms, region_latency_ms } = open.scenario.network_assumptions;
    return JSON.stringify([latency_ms, region_latency_ms]);
  });
  const waitsMs = points.flatMap(({ summary }) => summary.longestWaitMs ?? []);
  const implied = differingDefaults(opened);
  const notes = [
    points.some(({ done }) => done > 1) &&
      '± and (from–to) are 95 % intervals over runs. ' +
        'A figure has none if too few runs show how it varies.',
    isLacking && '[n]: n runs lack this figure. -: all runs lack it.',
    points.some(({ violations, cutShort }) => violations.length + cutShort.length > 0) &&
      'A run that a violation or a limit has ended counts only up to there.',
    points.some(({ summary }) => summary.unfinishedFailovers > 0) &&
      'The times leave out failovers that outlasted their run, which may be the slowest.',
    figures.some(({ name }) => name === 'ops_per_second') && modelNote(opened),
    points.some(({ summary }) => summary.hadFault) && timeoutNote(opened),
    figures.some(({ name }) => name === 'availability') &&
      new Set(waitsMs).size > 1 &&
      `Without a failover, a wait is an outage after ${rangeText(waitsMs)}, ` +
        'so a slower network or disk can look more available.',
    new Set(latencies).size > 1 &&
      'Default timeouts grow with the latency. To keep one fixed, state it in the file.',
    implied.length > 0 &&
      `The points also differ in ${list(implied)}, which Schism chose for each. ` +
        'To compare like with like, state the same values in the file.',
  ];
  return notes.filter((note) => note !== false);
}

/** The clients of programs have their own timeouts. */
function timeoutNote(opened: readonly OpenPoint[]): string | false {
  const timeoutsMs = opened
    .map(({ open }) => open.scenario)
    .filter(({ programs, workload }) => programs === undefined && (workload?.clients ?? 0) > 0)
    .map(attemptTimeoutMs);
  return (
    timeoutsMs.length > 0 &&
    `Clients time out after ${rangeText(timeoutsMs)} (retry.attempt_timeout_ms). ` +
      'That can decide how long an outage or a failover lasts.'
  );
}

function rangeText(valuesMs: readonly number[]): string {
  const least = figureText(Math.min(...valuesMs));
  const most = figureText(Math.max(...valuesMs));
  return least === most ? `${least} ms` : `${least} to ${most} ms, depending on the point`;
}

function modelNote(opened: readonly OpenPoint[]): string {
  const scenarios = opened.map(({ open }) => open.scenario);
  if (scenarios.every(({ cluster_config }) => cluster_config.message_cost_ms)) {
    return 'Only receiving a message takes time, whatever its size. Links have no bandwidth limit.';
  }
  const isProtocol = scenarios.every(({ programs }) => programs === undefined);
  const free = isProtocol
    ? 'handlers take no time without cluster_config.message_cost_ms'
    : 'computing takes no time';
  return `ops/s is not a capacity: ${free}, and links have no bandwidth limit.`;
}

/** The keys that Schism has added to the user's text, with values that depend on the point. */
function differingDefaults(opened: readonly OpenPoint[]): string[] {
  if (opened.length === 1) return [];
  const drafts = opened.map(({ open }) => draftOf(open));
  const added = opened.flatMap(({ stated }, i) =>
    addedPaths(Draft.of(stated).data, drafts[i]?.data),
  );
  const paths = new Map(added.map((path) => [path.join('.'), path]));
  return [...paths]
    .filter(([, path]) => !MARKS.has(path[0] ?? ''))
    .filter(([, path]) => new Set(drafts.map((one) => JSON.stringify(one.at(...path)))).size > 1)
    .map(([key]) => key);
}

function addedPaths(stated: unknown, whole: unknown): string[][] {
  if (stated === undefined) return [[]];
  if (!isMapping(stated) || !isMapping(whole)) return [];
  return Object.entries(whole).flatMap(([key, part]) =>
    addedPaths(stated[key], part).map((path) => [key].concat(path)),
  );
}
