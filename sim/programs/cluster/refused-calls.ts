/** Keeps a program from being blamed for what a refused call may have caused. */
import { hasFact, isEventual, namesIn, NotSimulatedError } from '../../engine/index.ts';
import { OPERATIONS_END, recordsIn, runFact, tallyOf } from '../../engine/index.ts';
import type { Invariant, Monitor, RunFact, Tally, Violation, World } from '../../engine/index.ts';
import { SERVICE_CHECKS } from '../../scenario/index.ts';
import type { Act, Outputs } from '../machine/index.ts';
import { noUncaughtError } from './checks/built-in.ts';
import { comesBack } from './checks/comes-back.ts';
import { stopsInTime } from './checks/hangs.ts';
import { refusalError } from './not-simulated.ts';
import { programOn, type ProgramState } from './protocol.ts';
import { refusalText } from './refusal-text.ts';
import { excuseOf, exitsIn, noCrash } from './servers/exits.ts';

const NOTHING_REFUSED = 'programs/nothing-refused';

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
  if ([comesBack.id, stopsInTime.id, OPERATIONS_END].includes(id)) return true;
  if (['workload/nodes-answer', 'workload/writes-resume', 'workload/replicas'].includes(id))
    return true;
  if (SERVICE_CHECKS.some((name) => id === `service/${name}`)) return true;
  return config.invariants.some((one) => one.id === id && isEventual(one));
}

function undecided(failure: string, calls: readonly string[]): NotSimulatedError {
  const remedy = `If they are not the cause, add '${NOTHING_REFUSED}' to skip`;
  const message = `${failure}\n${refusalText(calls)}. ${remedy}`;
  return new NotSimulatedError(message, 'not-simulated', { calls });
}

/** Data on a connection that the process has accepted, or a reply in Maelstrom's protocol. */
function isReply(act: Act): boolean {
  if (act.kind === 'stdout') return /"(?!init_ok)\w+_ok"/.test(act.text);
  if (act.kind !== 'part' || act.message.stream.up) return false;
  return act.message.items.some((item) => typeof item === 'string');
}

interface Refusal {
  readonly program: string;
  readonly call: string;
  /** By node, the tick in which it was first seen there. */
  readonly ticks: Readonly<Record<number, Outputs>>;
  /** A process of this program has served a request after it, and so works without the call. */
  readonly isHarmless: boolean;
}

/** Whether a refusal may explain the failure of this process. `tally`: that of the monitor. */
function isSuspect({ program, life }: ProgramState, tally: Tally): boolean {
  const { refusedCalls = [] } = life.lastTick;
  return refusedCalls.some((call) => hasFact(tally, 'suspect-call', { program, call }));
}

class RefusedCalls implements Monitor {
  /** Those of this run, also before a restart. Replaced, never changed: forks share it. */
  private refusals: readonly Refusal[] = [];
  private ignoredHook: string | undefined;

  private get calls(): string[] {
    return [...new Set(this.refusals.map(({ call }) => call))];
  }

  private note({ program, life }: ProgramState, index: number, call: string): void {
    const tick = life.lastTick;
    const known = this.refusals.find((one) => one.program === program && one.call === call);
    if (known?.isHarmless) return;
    const first = known?.ticks[index] ?? tick;
    // A reply in the tick of the refusal or of the exit may only report the error.
    const isHarmless = first !== tick && tick.end === null && tick.acts.some(isReply);
    const next = { program, call, ticks: { ...known?.ticks, [index]: first }, isHarmless };
    this.refusals = known
      ? this.refusals.with(this.refusals.indexOf(known), next)
      : [...this.refusals, next];
  }

  afterEvent(world: World, index: number): null {
    const state = programOn(world.nodes[index]);
    if (!state) return null;
    const node = world.nodeIds[index] as string;
    checkNodeApis(state, node);
    const { refusedCalls, ignoredHook } = state.life.lastTick;
    this.ignoredHook ??= ignoredHook;
    if (refusedCalls === undefined) return null;
    for (const call of refusedCalls) this.note(state, index, call);
    const failure = failureOf(world, index, state);
    if (failure !== null && isSuspect(state, tallyOf(this.tallied())))
      throw undecided(`${node} ${failure}`, this.calls);
    return null;
  }

  tallied(): RunFact[] {
    const suspects = this.refusals.filter(({ isHarmless }) => !isHarmless);
    return [
      ...this.calls.map((call) => runFact('call-refused', call)),
      ...suspects.map(({ program, call }) => runFact('suspect-call', { program, call })),
      ...(this.ignoredHook === undefined ? [] : [runFact('hook-ignored', this.ignoredHook)]),
    ];
  }

  fork(): RefusedCalls {
    return Object.assign(new RefusedCalls(), this);
  }
}

/** The engine calls it before it records any violation. */
function review(world: World, violation: Violation): Violation {
  const watcher = world.watchers.find(({ id }) => id === NOTHING_REFUSED);
  const tallied = watcher?.monitor.tallied?.(world) ?? [];
  const tally = tallyOf(tallied);
  // One tally of them all would lose the order of the refusals.
  const calls = tallied.flatMap((fact) => namesIn(tallyOf([fact]), 'call-refused'));
  if (calls.length === 0) return violation;
  const { invariant, node, message, facts } = violation;
  const state = programOn(world.nodes.find(({ id }) => id === node));
  const isExit = invariant === noUncaughtError.id || invariant === noCrash.id;
  const isInDoubt = isExit
    ? state !== null && isSuspect(state, tally)
    : isAboutProgress(world, invariant) && recordsIn(tally, 'suspect-call').length > 0;
  if (isInDoubt) throw undecided(message, calls);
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
