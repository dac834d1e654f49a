/**
 * Crashes a node while it has an unsynced write, and restarts it soon. Only then can a crash reveal
 * that the protocol did not wait for its disk. After Alagappan et al., "Correlated crash
 * vulnerabilities" (PACE, OSDI 2016), which crashes replicas at their file updates.
 */
import {
  ChoiceClass,
  EventKind,
  valueOf,
  type Enabled,
  type Strategy,
} from '../../engine/index.ts';
import { Rng } from '../rng.ts';
import { untimedStrategy } from '../search-strategy.ts';
import { endRun } from './end-run.ts';
import { Follow } from './follow.ts';
import { weighted, weightsOf } from '../weights.ts';

/** The crash probability per step during a write, in parts per million. One is picked per run. */
const CRASH_PPM = [20_000, 50_000, 100_000] as const;
/** The restart probability per step while a node is down. */
const RESTART_PPM = 300_000;

const restartsOnly = weightsOf({ restart: 1 });

export const crashPoints = untimedStrategy(
  'crash-points',
  'after Alagappan et al., Correlated crash vulnerabilities, OSDI 2016',
  (seed) => new CrashPoints(seed),
  endRun,
);

export class CrashPoints implements Strategy {
  readonly name = 'crash-points';
  readonly order = 'untimed';
  readonly draw = valueOf;
  private readonly rng: Rng;
  private readonly crashPpm: number;
  /** What happens between the crashes. */
  private readonly follow: Follow;

  constructor(seed: number) {
    this.rng = new Rng(~seed);
    this.crashPpm = CRASH_PPM[this.rng.below(CRASH_PPM.length)] as number;
    this.follow = new Follow(seed);
  }

  begin(): void {}

  choose(enabled: Enabled): number {
    const { rng, crashPpm, follow } = this;
    const crash = rng.happens(crashPpm) ? this.crashOfWriter(enabled) : -1;
    if (crash >= 0) return crash;
    const restart = rng.happens(RESTART_PPM) ? weighted(enabled, restartsOnly, rng) : -1;
    return restart >= 0 ? restart : follow.choose(enabled);
  }

  /** The crash of a node with a pending write, or -1 if there is none or the budget is spent. */
  private crashOfWriter(enabled: Enabled): number {
    const { ends } = enabled;
    const writers: number[] = [];
    for (let i = 0; i < (ends[ChoiceClass.deliver] as number); i++) {
      const { kind, actor } = enabled.delivery(i);
      if (kind === EventKind.disk) writers.push(actor);
    }
    if (writers.length === 0) return -1;
    const writer = writers[this.rng.below(writers.length)];
    const end = ends[ChoiceClass.crash] as number;
    for (let i = ends[ChoiceClass.crash - 1] as number; i < end; i++) {
      if (enabled.actor(i) === writer) return i;
    }
    return -1;
  }
}
