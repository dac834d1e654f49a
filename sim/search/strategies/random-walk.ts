/**
 * A random walk over the enabled choices, weighted by class, because a uniform walk would be
 * dominated by faults. Thomson, Donaldson and Betts, "Concurrency testing using controlled
 * schedulers" (TOPC 2016), find random walks hard to beat. The seed of a walk may also give it:
 *
 * - weights of its own, as in Groce et al., "Swarm testing" (ISSTA 2012);
 * - a liking for the newest message, so that one exchange ends while the others wait;
 * - crashes during writes, after Alagappan et al., "Correlated crash vulnerabilities" (OSDI 2016).
 */
import { ChoiceClass, EventKind, valueOf } from '../../engine/index.ts';
import type { Enabled, Strategy } from '../../engine/index.ts';
import { Rng } from '../rng.ts';
import { untimedRuns, type SearchStrategy } from '../search-strategy.ts';
import { ordinaryChoice, ordinaryWeights, swarmWeights, weighted, weightsOf } from '../weights.ts';
import type { Weights } from '../weights.ts';
import { commandWalks } from './command-walk.ts';
import { endRun } from './end-run.ts';
import { quorumWalks } from './quorum-walk.ts';

/** Where walks go by command or by quorum, some stay ordinary. */
const ORDINARY_ONE_IN = 8;

export const randomWalk: SearchStrategy = {
  name: 'random-walk',
  source:
    'Thomson, Donaldson and Betts, Concurrency testing using controlled schedulers, TOPC 2016',
  begin(context) {
    const ordinary = untimedRuns(context, (seed) => new RandomWalk(seed), endRun);
    const { hasOnlyCommands, decidesUnasked } = context.scope;
    if (hasOnlyCommands !== true && decidesUnasked !== true) return ordinary;
    const special = hasOnlyCommands === true ? commandWalks(context) : quorumWalks(context);
    return {
      run(number, watch) {
        const isOrdinary = context.seedOf(number) % ORDINARY_ONE_IN === 0;
        return (isOrdinary ? ordinary : special).run(number, watch);
      },
    };
  },
};

const OWN_WEIGHTS_ONE_IN = 8;
/** A walk draws one probability per step from each list, in parts per million. */
const NEWEST_PPM = [0, 0, 300_000, 600_000, 900_000];
const CRASH_IN_WRITE_PPM = [0, 20_000, 50_000, 100_000];
/** A node that has crashed in a write restarts soon. */
const RESTART_PPM = 300_000;

const restartsOnly = weightsOf({ restart: 1 });

export class RandomWalk implements Strategy {
  readonly name = 'random-walk';
  readonly order = 'untimed';
  readonly draw = valueOf;
  private readonly rng: Rng;
  private readonly weights: Weights;
  private readonly newestPpm: number;
  private readonly crashPpm: number;
  private restartPpm = 0;

  constructor(seed: number) {
    const rng = new Rng(seed);
    const hasOwnWeights = rng.below(OWN_WEIGHTS_ONE_IN) === 0;
    this.rng = rng;
    this.weights = hasOwnWeights ? swarmWeights(ordinaryWeights, rng) : ordinaryWeights;
    this.newestPpm = rng.among(NEWEST_PPM);
    this.crashPpm = rng.among(CRASH_IN_WRITE_PPM);
  }

  begin(): void {}

  choose(enabled: Enabled): number {
    const { rng } = this;
    const crash = rng.happens(this.crashPpm) ? this.crashOfWriter(enabled) : -1;
    if (crash >= 0) {
      this.restartPpm = RESTART_PPM;
      return crash;
    }
    const restart = rng.happens(this.restartPpm) ? weighted(enabled, restartsOnly, rng) : -1;
    if (restart >= 0) return restart;
    const deliveries = enabled.ends[ChoiceClass.deliver] as number;
    if (deliveries > 0 && rng.happens(this.newestPpm)) return deliveries - 1;
    return ordinaryChoice(enabled, rng, this.weights);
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
    const writer = this.rng.among(writers);
    const end = ends[ChoiceClass.crash] as number;
    for (let i = ends[ChoiceClass.crash - 1] as number; i < end; i++) {
      if (enabled.actor(i) === writer) return i;
    }
    return -1;
  }
}
