/** Holds the rows for fault models against one column. */
import { outcomesOfFaults, type FaultName } from '../../../sim/faults/index.ts';
import { isEffect, type Effect } from './cell.ts';
import { LATENCY_MS, type ColumnName } from './columns.ts';
import { told, wrongSymptoms } from './judge.ts';
import { modelRows } from './model-rows.ts';
import type { Lab, Result, Run } from './play.ts';
import { TICK_MS } from './witnesses/witness.ts';

const RUN_MS = 2500;

export function wrongModel(lab: Lab, column: ColumnName, name: FaultName, runs: number): string[] {
  const {
    cells,
    countedAs = [name],
    keepsBounds = () => true,
    runMs = RUN_MS,
    underWayMs = 0,
  } = modelRows[name];
  const cell = cells[column];
  const searched = lab.search(
    { faults: { [name]: ['n2'] } },
    runMs,
    runs * (modelRows[name].moreRuns ?? 1),
    modelRows[name].needsTimedRuns,
  );
  const result = searched && isEffect(cell) ? withLateBeats(searched, cell) : searched;
  // The summary lists a torn write among the faults of disks, with the slow disk that prepares it.
  const countIn = ({ counts, world }: Run): number =>
    name === 'torn-write'
      ? outcomesOfFaults(world).filter(
          ({ action, result: how }) => action['problem'] === name && how === 'hit',
        ).length
      : countedAs.reduce((sum, kind) => sum + (counts[kind] ?? 0), 0);
  const wrong = wrongSymptoms(result, { cell, countIn });
  if (result === null || !isEffect(cell)) return wrong;
  if (result.runs.length < runs / 2) wrong.push(`only ${result.runs.length} runs were heard`);
  // On TCP, a witness cannot tell a short delay from the time to open a connection.
  const isWithinHandshake = lab.column.recoversInMs > 0 && cell.shows[0] === 'late';
  for (const [i, run] of result.runs.entries()) {
    const beyond = run.noticed.find((one) => !keepsBounds(one));
    if (beyond !== undefined) wrong.push(`run ${i} leaves its bounds: ${told(beyond)}`);
    const shown = run.noticed.filter(({ symptom }) => name !== 'torn-write' || symptom === 'torn');
    const [count, first] = [countIn(run), shown[0]];
    // `corrupt` also kills a node that has stored nothing yet, and then it has no damage to count.
    const hit = name === 'corrupt' ? shown.find(({ symptom }) => symptom === 'damaged') : first;
    if (count === 0 && hit !== undefined) wrong.push(`run ${i} counts nothing: ${told(hit)}`);
    const { now, lastFaultAt, nodes } = run.world;
    const isDown = nodes.some(({ status }) => status === 'down');
    // The witness awaits no answer of HTTP, and sends its next beat on a new connection.
    const isDuringCalls = (lastFaultAt / 1000) % TICK_MS <= 2 * LATENCY_MS + 1;
    const losesAnswers = column === 'http' && name === 'blackhole' && isDuringCalls;
    const isUnderWay = now - lastFaultAt < 1000 * underWayMs;
    const mayBeUnseen = isDown || isUnderWay || isWithinHandshake || losesAnswers;
    if (count > 0 && first === undefined && !mayBeUnseen)
      wrong.push(`run ${i} counts ${count} without an effect`);
  }
  return wrong;
}

/** A search may end a run while a late beat is on its way. The timelines show that it arrives. */
function withLateBeats(result: Result, cell: Effect): Result {
  if (!cell.shows.includes('late')) return result;
  const runs = result.runs.map((run) => ({
    ...run,
    noticed: run.noticed.map((one) =>
      one.symptom === 'lost' ? { ...one, symptom: 'late' as const } : one,
    ),
  }));
  return { ...result, runs };
}
