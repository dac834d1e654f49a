/**
 * The `finally` of a test as an invariant. Runs are synchronous and `finally` is not. So a finished
 * run queues its check, and the pipeline awaits `settle` and then calls the monitors again.
 * Outcomes are cached by end state, so a run that is repeated for its trace needs no second call.
 */
import { programsKey } from '../programs-key.ts';
import {
  setAside,
  aside,
  FINAL_CHECK,
  isSimulatorBug,
  ModuleError,
} from '../../../engine/index.ts';
import { NotSimulatedError, run, runFact } from '../../../engine/index.ts';
import type { Finding, Invariant, Monitor, RunFact, World } from '../../../engine/index.ts';
import type { ProgramsConfig } from '../../../scenario/index.ts';
import { isCalm } from '../checks/hangs.ts';
import { RECOVERY_US, recoveryUs } from '../checks/progress.ts';
import { diagnoseFinally } from '../checks/stuck.ts';
import { programStates, type ProgramState } from '../protocol.ts';
import { callFinally, type Called, type Finally } from './call-finally.ts';
import { isApplication } from './processes.ts';

export const finallyPasses: Pick<Invariant, 'id' | 'title' | 'source'> = {
  id: FINAL_CHECK,
  title: 'finally passes when the faults have ended and the system is quiet',
  source: 'the test',
};

const [MOST_EVENTS, MOST_OUTCOMES] = [200_000, 10_000];
/** `finally` is also called after these parts of a short wait. */
const EARLY_SHARES = [0.05, 0.2, 0.5];

/** By id: when each check first failed while `finally` waited. */
type Alarms = ReadonlyMap<string, number>;

type Outcome = (Called & { readonly alarms?: Alarms }) | { readonly error: unknown } | 'not quiet';

/**
 * Lets a copy of a finished run go on for the time that `finally` allows for retries. No trace has
 * these events, so a check that fails or throws in them only raises an alarm.
 */
export function waitForRecovery(world: World, watchers: World['watchers'] = []): Alarms {
  const alarms = new Map<string, number>();
  world.violation = null;
  world.watchers = watchers.map((watcher) => {
    const monitor: Monitor = {
      afterEvent(view, node) {
        if (alarms.has(watcher.id)) return null;
        const holds = aside(() => watcher.monitor.afterEvent(view, node) === null);
        if (holds !== true) alarms.set(watcher.id, view.now);
        return null;
      },
      fork: () => monitor,
    };
    return { ...watcher, monitor };
  });
  const untilUs = (world.config.lastsUs ?? 0) + recoveryUs(world);
  run(world, { untilUs, maxEvents: MOST_EVENTS * Math.ceil(recoveryUs(world) / RECOVERY_US) });
  world.watchers = [];
  return alarms;
}

export class FinalCheck {
  readonly wait = waitForRecovery;
  readonly waitUs = recoveryUs;
  private readonly check: Finally;
  private readonly programs: ProgramsConfig;
  private readonly outcomes = new Map<string, Outcome>();
  private readonly queued = new Map<string, World>();

  constructor(check: Finally, programs: ProgramsConfig) {
    this.check = check;
    this.programs = programs;
  }

  get invariant(): Invariant {
    return { ...finallyPasses, create: () => new Ending((world) => this.outcomeOf(world)) };
  }

  settle(): Promise<void> | null {
    return this.queued.size === 0 ? null : this.runQueued();
  }

  /** One call, at any moment of a run. It may change `world`. */
  async call(world: World): Promise<Finding | null> {
    return (await callFinally(this.check, world, this.programs).catch(blameTest)).finding;
  }

  private outcomeOf(world: World): Outcome | undefined {
    const key = `${world.config.recoveryUs} ${programsKey(world)}`;
    if (!this.outcomes.has(key)) this.queued.set(key, world.fork());
    return this.outcomes.get(key);
  }

  private async runQueued(): Promise<void> {
    for (const [key, world] of this.queued) {
      this.outcomes.set(key, await this.decide(world).catch((error: unknown) => ({ error })));
      this.queued.delete(key);
      const [oldest = ''] = this.outcomes.keys();
      if (this.outcomes.size > MOST_OUTCOMES) this.outcomes.delete(oldest);
    }
  }

  private async decide(world: World): Promise<Outcome> {
    const { check, programs } = this;
    const watchers = world.watchers.filter(({ monitor }) => monitor.atEnd === undefined);
    const first = this.isQuiet(world) ? await callFinally(check, world, programs) : null;
    if (first?.finding === null) return first;
    const early = world.config.isWaitShort === true ? await this.passEarly(world) : null;
    if (early !== null) return early;
    const alarms = waitForRecovery(world, watchers);
    // A client that still waits now will not get its answer.
    if (!this.areStandInsUp(world)) return 'not quiet';
    const last = await callFinally(check, world, programs);
    if (last.finding === null) return { ...last, alarms };
    // A query that fails in a fork is no mistake of the test, whose own call has had an answer.
    const passes = async (fork: World): Promise<boolean> =>
      (await this.call(fork).then((finding) => finding === null, setAside)) === true;
    return { ...last, finding: await diagnoseFinally(world, last.finding, passes) };
  }

  /** A run that has ended amid its work mostly needs only a part of its wait. */
  private async passEarly(world: World): Promise<Called | null> {
    world.violation = null;
    world.watchers = [];
    for (const share of EARLY_SHARES) {
      const untilUs = (world.config.lastsUs ?? 0) + Math.ceil(share * recoveryUs(world));
      run(world, { untilUs, maxEvents: MOST_EVENTS });
      if (!this.isQuiet(world)) continue;
      const called = await callFinally(this.check, world, this.programs);
      if (called.finding === null) return called;
    }
    return null;
  }

  private isQuiet(world: World): boolean {
    const isCalling = ({ program, ended }: ProgramState) =>
      this.programs[program]?.run === 'client' && ended === null;
    return this.areStandInsUp(world) && !programStates(world).some(isCalling);
  }

  private areStandInsUp(world: World): boolean {
    return programStates(world).every(({ life, ended }) => isApplication(life) || ended === null);
  }
}

/** An error that is no failed assertion is a mistake in `finally`, unless it is Schism's own. */
function blameTest(error: unknown): never {
  if (error instanceof NotSimulatedError || isSimulatorBug(error)) throw error;
  throw new ModuleError('the test', 'finally', error, FINAL_CHECK);
}

class Ending implements Monitor {
  judged = false;
  private alarms: Alarms | undefined;
  private unnoted: readonly string[] = [];
  private ignored: RunFact | undefined;
  private readonly outcomeOf: (world: World) => Outcome | undefined;

  constructor(outcomeOf: Ending['outcomeOf']) {
    this.outcomeOf = outcomeOf;
  }

  afterEvent(): null {
    return null;
  }

  atEnd(world: World): Finding | null {
    const outcome = isCalm(world) ? this.outcomeOf(world) : undefined;
    if (outcome === undefined || outcome === 'not quiet') return null;
    if ('error' in outcome) blameTest(outcome.error);
    this.judged = true;
    this.unnoted = outcome.unnoted;
    this.ignored = outcome.ignored;
    this.alarms = outcome.alarms;
    return outcome.finding;
  }

  /** The run itself must reach each alarm, so that it is judged like any other late violation. */
  overtimeUntil({ config }: World): number {
    const open = [...(this.alarms ?? [])].filter(([id]) => config.checkedUntil?.[id] === undefined);
    return Math.max(0, ...open.map(([, atUs]) => atUs));
  }

  tallied(): RunFact[] {
    const ignored = this.ignored === undefined ? [] : [this.ignored];
    return [...this.unnoted.map((name) => runFact('unnoted', name)), ...ignored];
  }

  fork(): Ending {
    return new Ending(this.outcomeOf);
  }
}
