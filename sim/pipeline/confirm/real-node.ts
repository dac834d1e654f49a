/** Keeps a difference between the simulated Node.js and Node from being reported as a bug. */
import {
  setAside,
  NotSimulatedError,
  type Finding,
  type Invariant,
  type Monitor,
  type Observer,
  type Violation,
  type World,
} from '../../engine/index.ts';
import { nodeKindOf, prepare, removing, REPLICA, setting } from '../../scenario/index.ts';
import { runInSlices } from '../../trace/index.ts';
import { catalogue } from '../../load/registry/index.ts';
import { nextTurn } from '../../support/io/index.ts';
import { draftOf, openAsWritten, type Subject } from '../../load/run/index.ts';
import type { Check, Limits } from './check.ts';
import { awaited } from './steps.ts';

const CRASHES = [
  'programs/no-uncaught-error',
  'programs/no-unhandled-exception',
  'programs/comes-back',
  'service/no-exit',
];
/** A seed gives another order of events on each runtime, so one run would excuse many a race. */
const SEEDS = Array.from({ length: 12 }, (_, i) => String(8 * i));

/** A program that has crashed this often without any fault is in a crash loop. */
const LOOP_CRASHES = 10;
/** One event may start the real `node`, which takes as long as hundreds of others. */
const SLICE_EVENTS = 8;

interface CalmRun {
  readonly violation: Violation;
  readonly node: string;
  readonly seed: string;
  readonly duration: number;
  /**
   * The accused program is on the real `node`. Its first crash with the violation's error ends the
   * run. The others are still simulated, so their crashes confirm nothing.
   */
  readonly isOnRealNode: boolean;
  readonly mustStop: () => boolean;
}

interface Ending {
  /** `too-long`: the run has reached its limit of events. */
  readonly outcome: 'crashed' | 'survived' | 'too-long' | 'stopped';
  readonly world: World;
}

/** The real `node` cannot run a replica, so nothing can confirm a crash that needs no fault. */
class UncheckedCrash extends NotSimulatedError {
  constructor(message: string) {
    const remedy = 'call the adapter on plain Node to see whether the crash is real';
    super(`${message}, in every run without faults; ${remedy}`);
  }
}

export const realNode: Check = {
  isAboutFailure: true,
  applies({ violation }, { test }) {
    const { faults, schedule, random_faults: random, maelstrom } = test.scenario;
    const hasOwnFaults = faults.length + schedule.length > 0 || Boolean(random);
    return CRASHES.includes(violation.invariant) && !hasOwnFaults && !maelstrom;
  },
  *confirm({ violation }, circumstances) {
    const { test, canWait } = circumstances;
    if (!canWait) return nodeKindOf(test).isCheckedByReplay ? NOT_TRIED : null;
    yield* awaited(confirmCrash(test, violation, circumstances));
    return null;
  },
};

const NOT_TRIED =
  'a synchronous property cannot check that the real node has this crash too; ' +
  'use fc.asyncProperty with the plugin';

/**
 * Throws if every run without faults has this crash, and none on the real `node` has it. It also
 * throws if time runs out before that is known, because the program may be right.
 */
async function confirmCrash(subject: Subject, violation: Violation, limits: Limits): Promise<void> {
  // Where a run of the check cannot be made, as on the real `node`, the failure stands.
  const confirmed = (await isConfirmed(subject, violation, limits).catch(setAside)) ?? true;
  if (confirmed instanceof NotSimulatedError) throw confirmed;
  if (confirmed || limits.signal?.aborted === true) return;
  const { message, facts } = violation;
  // The message of a crash loop lacks the error.
  const error = firstLine(facts[0]?.text ?? '') ?? '';
  const crash = message.includes(error) ? message : `${message} (${error})`;
  throw new NotSimulatedError(
    `${crash}; there was no time to check that the real node has this crash too: ` +
      "allow more time, or give the program runtime: 'node'",
    'not-simulated',
  );
}

/** False if a limit has ended the check early. An error says why the crash is in doubt. */
async function isConfirmed(
  subject: Subject,
  violation: Violation,
  limits: Limits,
): Promise<boolean | NotSimulatedError> {
  const isInterrupted = (): boolean => limits.signal?.aborted === true;
  const mustStop = (): boolean => isInterrupted() || limits.isOutOfTime?.() === true;
  const { message, at, facts } = violation;
  const { programs = {} } = subject.scenario;
  const node = facts[0]?.node ?? violation.node ?? '';
  const program = programOf(node, programs);
  const sought = { violation, node, mustStop };
  const { programOn } = await import('../../programs/cluster/index.ts');
  let latest = 0;
  for (const seed of SEEDS) {
    const duration = Math.max(at + 1e6, subject.scenario.duration);
    const { outcome, world } = await calmRun(subject, {
      ...sought,
      seed,
      duration,
      isOnRealNode: false,
      // The first run settles every crash that needs a fault, so time does not cut it.
      ...(seed === SEEDS[0] && { mustStop: isInterrupted }),
    });
    const life = programOn(world.nodes.find(({ id }) => id === node))?.life;
    if (life && !life.shared) return true;
    if (outcome !== 'crashed' || !life) return outcome !== 'stopped';
    latest = Math.max(latest, world.now);
  }
  if (programs[program]?.run === REPLICA) return new UncheckedCrash(message);
  if (mustStop()) return false;
  const draft = draftOf(subject);
  const { text } = draft.with([
    // The lists may name rules that only the test has.
    ...removing('program', 'skip', 'known', 'independent_of_time', 'early_warnings'),
    ...setting(
      { run: draft.at('program') ?? draft.at('programs', program, 'run'), runtime: 'node' },
      'programs',
      program,
    ),
  ]);
  // Nothing repeats these runs, and the check of determinism could not be interrupted.
  const real = await openAsWritten(text, subject.file, catalogue, { skipsCheck: true });
  if (!real.ok) return true;
  for (const seed of SEEDS.slice(0, 3)) {
    const duration = 2 * latest + 2e6;
    const { outcome } = await calmRun(real.open, {
      ...sought,
      seed,
      duration,
      isOnRealNode: true,
    });
    if (outcome !== 'survived') return outcome !== 'stopped';
  }
  const why = `${message}, but only in the simulated Node.js: give ${program} runtime: 'node'`;
  return new NotSimulatedError(why, 'not-simulated', { needsRealNode: program });
}

const firstLine = (text: string): string | undefined => text.split('\n')[0];

const programOf = (host: string, programs: object): string =>
  host in programs ? host : host.replace(/-\d+$/, '');

function limitedTo(isAccused: (host: string) => boolean, invariant: Invariant): Invariant {
  const ofAccused = (finding: Finding | null = null, actor = ''): Finding | null =>
    isAccused(finding?.facts[0]?.node ?? actor) ? finding : null;
  const limited = (monitor: Monitor): Monitor => ({
    afterEvent: (world, node) => ofAccused(monitor.afterEvent(world, node), world.nodeIds[node]),
    atStop: (world) => ofAccused(monitor.atStop?.(world)),
    atEnd: (world) => ofAccused(monitor.atEnd?.(world)),
    fork: () => limited(monitor.fork()),
  });
  return { ...invariant, create: (world) => limited(invariant.create(world)) };
}

/** A run without faults. The invariant would see a crash loop only after all of its restarts. */
async function calmRun(subject: Subject, run: CalmRun): Promise<Ending> {
  const { violation, node, seed, duration, isOnRealNode, mustStop } = run;
  const { programOn } = await import('../../programs/cluster/index.ts');
  const { drawsFaults: _, ...scenario } = {
    ...subject.scenario,
    duration,
    machine: 'mild' as const,
  };
  const whole = prepare(scenario, { seed, catalogue: subject.catalogue });
  const { programs = {} } = scenario;
  const isAccused = (host: string): boolean =>
    programOf(host, programs) === programOf(node, programs);
  const invariants = whole.world.invariants
    .filter(({ id }) => id === violation.invariant)
    .map((one) => (isOnRealNode ? limitedTo(isAccused, one) : one));
  const knownError = firstLine(violation.facts[0]?.text ?? '');
  let crashes = 0;
  let restartsAt = 0;
  let hasCrashed = false;
  const observer: Observer = {
    afterEvent({ nodes, now }) {
      const program = programOn(nodes.find(({ id }) => id === node));
      const end = program?.ended;
      // Events before the restart see the same crash again.
      if (!end || end.code === 0 || now < restartsAt) return;
      crashes++;
      restartsAt = now + Math.max(1, 1000 * (program.restartMs ?? Infinity));
      const isSame = end.error !== undefined && firstLine(end.error) === knownError;
      hasCrashed ||= (isOnRealNode && isSame) || crashes >= LOOP_CRASHES;
    },
  };
  const prepared = { ...whole, world: { ...whole.world, invariants } };
  const slices = runInSlices(prepared, { observers: [observer] }, SLICE_EVENTS);
  for (;;) {
    const { done, value } = slices.next();
    const world = done === true ? value.world : value;
    if (hasCrashed || world.violation !== null) return { outcome: 'crashed', world };
    if (done === true)
      return { outcome: value.reason === 'events' ? 'too-long' : 'survived', world };
    const life = programOn(world.nodes.find(({ id }) => id === node))?.life;
    // The caller has nothing to ask about a program that is not on the simulated Node.js.
    if (!isOnRealNode && life && !life.shared) return { outcome: 'stopped', world };
    // Node delivers signals only between ticks of the event loop.
    await nextTurn();
    if (mustStop()) return { outcome: 'stopped', world };
  }
}
