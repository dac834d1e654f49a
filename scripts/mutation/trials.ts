/** Runs tests with a set of mutants, and finds those of them that fail a test alone. */
import type { Failure, Trial, TrialResult } from './messages.ts';
import { Worker } from './worker.ts';

/** A test is endless after this many times its usual processor time, plus a margin. */
const SLOWDOWN = 5;
const MARGIN_MS = 5000;
/** A wrong timeout of a group only costs further trials, so its margin is small. */
const GROUP_MARGIN_MS = 700;

type Kills = Record<string, Failure>;

/** Why a test has failed with a set of mutants. */
export interface Cause {
  readonly kills: Kills;
  /** If there is no kill: a mutant that fails the test only together with others. */
  readonly partner?: string | undefined;
}

export class Trials {
  /** Static mutants run while modules load, so that only a new process can switch them. */
  private readonly statics: readonly string[];
  private readonly plain: Worker;
  private readonly withStatics: Worker;
  private loadedStatics = '';

  constructor(sandbox: string, statics: readonly string[]) {
    this.statics = statics;
    this.plain = new Worker(sandbox);
    this.withStatics = new Worker(sandbox);
  }

  run(trial: Trial): Promise<TrialResult> {
    const statics = trial.active.filter((id) => this.statics.includes(id)).join(',');
    if (statics === '') return this.plain.ask(trial);
    if (statics !== this.loadedStatics) this.withStatics.stop();
    this.loadedStatics = statics;
    return this.withStatics.ask(trial);
  }

  /** `trial` is one test that has failed. Returns null if it also fails without any mutant. */
  async causeOf(trial: Trial): Promise<Cause | null> {
    const control = { ...trial, active: [] };
    let usual = await this.run(control);
    if (usual.failure !== null) {
      this.plain.stop();
      usual = await this.run(control);
    }
    if (usual.failure !== null) return null;

    // Most static mutants also run later, so the warm process can find them too.
    const kills = await this.bisect(trial, usual);
    if (Object.keys(kills).length > 0) return { kills };
    const partner = await this.partnerIn(trial);
    return partner === undefined ? { kills: await this.bisectStatics(trial) } : { kills, partner };
  }

  stop(): void {
    this.plain.stop();
    this.withStatics.stop();
  }

  private async bisect(trial: Trial, usual: TrialResult): Promise<Kills> {
    const [id, ...others] = trial.active;
    if (id === undefined) return {};
    const limitMs = SLOWDOWN * usual.ms + (others.length > 0 ? GROUP_MARGIN_MS : MARGIN_MS);
    const { failure, reached } = await this.plain.ask({ ...trial, limitMs });
    if (failure === null) return {};
    if (others.length === 0) return this.confirm({ ...trial, limitMs }, id, failure);

    const seen = new Set([...usual.reached, ...reached]);
    const covered = trial.active.filter((one) => seen.has(one));
    // The worker does not see what its threads and child processes reach.
    const suspects = covered.length > 0 ? covered : trial.active;
    const half = Math.ceil(suspects.length / 2);
    return {
      ...(await this.bisect({ ...trial, active: suspects.slice(0, half) }, usual)),
      ...(await this.bisect({ ...trial, active: suspects.slice(half) }, usual)),
    };
  }

  /** The last mutant of the shortest prefix of the set that fails the test. */
  private async partnerIn(trial: Trial): Promise<string | undefined> {
    const { failure, reached } = await this.plain.ask(trial);
    if (failure === null) return undefined;
    const suspects = trial.active.filter((id) => reached.includes(id));
    let passing = 0;
    let failing = suspects.length;
    while (failing - passing > 1) {
      const middle = Math.floor((passing + failing) / 2);
      const result = await this.plain.ask({ ...trial, active: suspects.slice(0, middle) });
      if (result.failure === null) passing = middle;
      else failing = middle;
    }
    return failing > 1 ? suspects[failing - 1] : undefined;
  }

  /** Each trial starts a process, so this looks for one mutant only. */
  private async bisectStatics(trial: Trial): Promise<Kills> {
    let suspects = trial.active.filter((id) => this.statics.includes(id));
    while (suspects.length > 0) {
      const active = suspects.slice(0, Math.ceil(suspects.length / 2));
      // A mutant that is no longer active may have left a wrong value in a cache.
      this.withStatics.stop();
      const { failure } = await this.run({ ...trial, active });
      if (failure !== null && active.length === 1) return { [active[0] as string]: failure };
      suspects = failure === null ? suspects.slice(active.length) : active;
    }
    return {};
  }

  /**
   * A new process decides if the test still fails without the mutant. It also decides for a static
   * mutant, which may only disagree with what the original code computed while loading.
   */
  private async confirm(trial: Trial, id: string, failure: Failure): Promise<Kills> {
    const control = await this.run({ ...trial, active: [] });
    const isDamaged = control.failure !== null;
    if (!isDamaged && !this.statics.includes(id)) return { [id]: failure };
    if (isDamaged) this.plain.stop();
    const again = await this.run(trial);
    if (isDamaged) this.plain.stop();
    return again.failure === null ? {} : { [id]: again.failure };
  }
}
