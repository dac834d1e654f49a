/** Keeps a program from being blamed for what a refused call may have caused. */
import { isEventual, NotSimulatedError, OPERATIONS_END } from '../../engine/index.ts';
import type { Invariant, Monitor, Violation, World } from '../../engine/index.ts';
import { SERVICE_CHECKS } from '../../scenario/index.ts';
import { noUncaughtError } from './checks/built-in.ts';
import { comesBack } from './checks/comes-back.ts';
import { stopsInTime } from './checks/hangs.ts';
import { refusalError } from './not-simulated.ts';
import { programOn, type ProgramState } from './protocol.ts';
import { refusalText } from './refusal-text.ts';
import { excuseOf, exitsIn, noCrash } from './servers/exits.ts';

const NOTHING_REFUSED = 'programs/nothing-refused';
const TALLY_PREFIX = 'lacks call ';

/**
 * No real Node.js lacks the API, so a program that catches the error takes a path that it would not
 * take in production. Neither a pass nor a violation means anything then.
 */
function checkNodeApis(state: ProgramState, node: string): void {
  if (!state.life.isUserCode || state.life.refused === null) return;
  const advice =
    `. It caught that error; if it works as well without the call, add '${NOTHING_REFUSED}' ` +
    `to skip, or pass --skip ${NOTHING_REFUSED} to schism try`;
  throw refusalError(state, node, state.life.refused, advice);
}

/** How the node has failed by itself, unless that has a known cause. */
function failureOf(world: World, index: number, state: ProgramState): string | null {
  const { ended, isStopping } = state;
  if (ended?.error === undefined || isStopping === true) return null;
  const exit = exitsIn(world).find(({ node }) => node === index);
  if (exit !== undefined && excuseOf(world, exit) !== null) return null;
  // The start-up reports this itself, with the server's log.
  if (exit !== undefined && state.phase === 'starting') return null;
  return ended.summary ?? `exited with code ${ended.code}: ${ended.error.split('\n')[0]}`;
}

/** A thread that has given up after an error looks like a node that makes no progress. */
function isAboutProgress({ config }: World, id: string): boolean {
  if ([comesBack.id, stopsInTime.id, OPERATIONS_END, 'workload/nodes-answer'].includes(id))
    return true;
  if (SERVICE_CHECKS.some((name) => id === `service/${name}`)) return true;
  return config.invariants.some((one) => one.id === id && isEventual(one));
}

function undecided(failure: string, calls: readonly string[]): NotSimulatedError {
  const remedy = `If they are not the cause, add '${NOTHING_REFUSED}' to skip`;
  const message = `${failure}\n${refusalText(calls)}. ${remedy}`;
  return new NotSimulatedError(message, 'not-simulated', { calls });
}

class RefusedCalls implements Monitor {
  /** The system calls that were refused in this run, also before a restart. */
  private calls: readonly string[] = [];

  afterEvent(world: World, index: number): null {
    const state = programOn(world.nodes[index]);
    if (!state) return null;
    const node = world.nodeIds[index] as string;
    checkNodeApis(state, node);
    const { refusedCalls } = state.life.lastTick;
    if (refusedCalls === undefined) return null;
    for (const call of refusedCalls) {
      if (!this.calls.includes(call)) this.calls = [...this.calls, call];
    }
    const failure = failureOf(world, index, state);
    if (failure !== null) throw undecided(`${node} ${failure}`, this.calls);
    return null;
  }

  tallied(): string[] {
    return this.calls.map((call) => TALLY_PREFIX + call);
  }

  fork(): RefusedCalls {
    return Object.assign(new RefusedCalls(), this);
  }
}

/** The engine calls it before it records any violation. */
function review(world: World, violation: Violation): Violation {
  const watcher = world.watchers.find(({ id }) => id === NOTHING_REFUSED);
  const calls =
    watcher?.monitor.tallied?.(world).map((key) => key.slice(TALLY_PREFIX.length)) ?? [];
  if (calls.length === 0) return violation;
  const { invariant, node, message, facts } = violation;
  const state = programOn(world.nodes.find(({ id }) => id === node));
  const isExit = invariant === noUncaughtError.id || invariant === noCrash.id;
  const wasRefused = state?.life.lastTick.refusedCalls !== undefined;
  if ((isExit && wasRefused) || isAboutProgress(world, invariant)) throw undecided(message, calls);
  return { ...violation, facts: [...facts, { text: refusalText(calls) }] };
}

/** It is an invariant so that `skip` can turn it off. */
export const nothingRefused: Invariant & { review: typeof review } = {
  id: NOTHING_REFUSED,
  title: 'no program calls an API that is not simulated and hides the error',
  source: 'the limits of the simulation',
  create: () => new RefusedCalls(),
  review,
};
