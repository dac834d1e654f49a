/** An abridged trace has the beginning and the end of a long pass. Its seed gives the rest. */
import type { Prepared } from '../scenario/index.ts';
import type { TraceEnds, WholeRun } from './format.ts';
import { stateHash } from './node-states.ts';
import { runScenario, type RunOptions, type ScenarioRun } from './run-scenario.ts';

/** How the run of an abridged trace has ended. Null for any other trace. */
export function wholeRunOf({ footer }: Pick<TraceEnds, 'footer'>): WholeRun | null {
  return footer?.omitted?.whole ?? null;
}

/** Plays the run again from its seed, to where it has ended. */
export function playWhole(
  { reason, counters, story }: WholeRun,
  prepared: Prepared,
  record?: RunOptions['record'],
): ScenarioRun {
  return runScenario(prepared, {
    observers: story ? [{ afterEvent() {}, storyToSave: () => story }] : [],
    ...(reason === 'interrupted' && { interruptedAfter: counters.events }),
    ...(record && { record }),
  });
}

/**
 * Says how `run` differs from the recorded one, or null. `comparesStates` is false for the trace of
 * another release, which may keep other fields in a state.
 */
export function wholeDifference(
  { hash, counters, stateHashes }: WholeRun,
  run: ScenarioRun,
  comparesStates: boolean,
): string | null {
  if (run.violation !== null) return `the run now violates ${run.violation.invariant}`;
  if (run.hash !== hash) {
    const now = `the run now has ${run.events} events and the hash ${run.hash}`;
    return `${now}, the recorded one ${counters.events} and ${hash}`;
  }
  const nodes = comparesStates ? run.world.nodes : [];
  const node = nodes.find((one) => stateHash(one) !== stateHashes[one.index]);
  return node ? `the state of ${node.id} differs at the end` : null;
}
