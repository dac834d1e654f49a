/**
 * Coverage-guided fuzzing. Runs that reach new abstract states are saved, mutated (a slice is
 * deleted, duplicated or moved, or the tail is cut) and replayed as far as possible. After Gulcan
 * et al., "Model-guided fuzzing of distributed systems" (ModelFuzz, OOPSLA 2025), with the world's
 * abstract states in place of a TLA+ model's.
 */
import { payloadType, valueOf } from '../../engine/index.ts';
import type { ChoiceClass, Enabled, PendingEvent, Strategy } from '../../engine/index.ts';
import { abstractState } from '../abstract.ts';
import type { SearchStrategy, SearchContext, Played, Runs, Watch } from '../search-strategy.ts';
import { Rng } from '../rng.ts';
import { RandomWalk } from './random-walk.ts';

/** A choice, with enough detail to find a similar one in another run. */
interface RecordedChoice {
  readonly choiceClass: ChoiceClass;
  readonly actor: number;
  /** Null for faults. */
  readonly event: PendingEvent | null;
}

interface CorpusEntry {
  readonly recorded: readonly RecordedChoice[];
  readonly worldSeed: string;
  readonly number: number;
  /** How many states it was the first to reach. */
  readonly energy: number;
}

/** The number of events between two samples of the abstract state. */
const STRIDE = 4;
const TOURNAMENT = 4;
/** One run in this many is a fresh random walk. */
const FRESH = 4;
const MUTATIONS = 3;

export const coverageGuided: SearchStrategy = {
  name: 'coverage-guided',
  source: 'Model-guided fuzzing of distributed systems, OOPSLA 2025',
  begin: (context) => new Guided(context),
};

class Guided implements Runs {
  private readonly context: SearchContext;
  private readonly kept: CorpusEntry[] = [];
  private readonly states = new Set<number>();

  constructor(context: SearchContext) {
    this.context = context;
  }

  run(number: number, watch?: Watch): Played {
    const { context, states } = this;
    const rng = new Rng(context.seedOf(number));
    const parent = this.pick(rng);
    const origin = parent?.number ?? number;
    const recorded = parent === null ? [] : mutate(parent.recorded, rng);
    const strategy = new Following(recorded, rng.bits());
    const world = context.copy(origin, strategy);
    strategy.look = () => {
      const state = abstractState(world);
      if (states.has(state)) return;
      states.add(state);
      strategy.found++;
    };
    watch?.(world);
    const { events } = context.play(world);
    if (world.violation === null) world.finish();
    const worldSeed = context.worldSeedOf(origin);
    const { done, found, tape } = strategy;
    if (found > 0) this.kept.push({ recorded: done, worldSeed, number: origin, energy: found });
    return { events, violation: world.violation, world, worldSeed, tape };
  }

  private pick(rng: Rng): CorpusEntry | null {
    const { kept } = this;
    if (kept.length === 0 || rng.below(FRESH) === 0) return null;
    let best = kept[rng.below(kept.length)] as CorpusEntry;
    for (let i = 1; i < TOURNAMENT; i++) {
      const other = kept[rng.below(kept.length)] as CorpusEntry;
      if (other.energy > best.energy) best = other;
    }
    return best;
  }
}

function mutate(recorded: readonly RecordedChoice[], rng: Rng): readonly RecordedChoice[] {
  let result = recorded.slice();
  for (let i = 1 + rng.below(MUTATIONS); i > 0 && result.length > 1; i--) {
    const at = rng.below(result.length);
    const length = 1 + rng.below(Math.min(8, result.length));
    const part = result.slice(at, at + length);
    const to = rng.below(result.length);
    switch (rng.below(4)) {
      case 0:
        result = result.slice(0, at);
        break;
      case 1:
        result.splice(at, length);
        break;
      case 2:
        result.splice(to, 0, ...part);
        break;
      default:
        result.splice(at, length);
        result.splice(Math.min(to, result.length), 0, ...part);
    }
  }
  return result;
}

/** Replays recorded choices where a similar one exists, then continues with a random walk. */
class Following implements Strategy {
  readonly name = 'coverage-guided';
  readonly order = 'untimed';
  readonly draw = valueOf;
  readonly done: RecordedChoice[] = [];
  readonly tape: number[] = [];
  found = 0;
  look: () => void = () => {};
  private readonly recorded: readonly RecordedChoice[];
  private readonly walk: RandomWalk;
  private next = 0;

  constructor(recorded: readonly RecordedChoice[], seed: number) {
    this.recorded = recorded;
    this.walk = new RandomWalk(seed);
  }

  begin(): void {}

  choose(enabled: Enabled, step: number): number {
    if (step % STRIDE === 0) this.look();
    let choice = -1;
    while (choice < 0 && this.next < this.recorded.length) {
      choice = findLike(enabled, this.recorded[this.next++] as RecordedChoice);
    }
    if (choice < 0) choice = this.walk.choose(enabled);
    this.tape.push(choice);
    const choiceClass = enabled.classAt(choice);
    this.done.push({ choiceClass, actor: enabled.actor(choice), event: enabled.at(choice) });
    return choice;
  }
}

/** The oldest choice of the same class, actor, sender and type; -1 when there is none. */
function findLike(enabled: Enabled, { choiceClass, actor, event }: RecordedChoice): number {
  const end = enabled.ends[choiceClass] as number;
  const start = choiceClass === 0 ? 0 : (enabled.ends[choiceClass - 1] as number);
  for (let choice = start; choice < end; choice++) {
    const other = enabled.at(choice);
    if (event === null ? other === null && enabled.actor(choice) === actor : isLike(event, other)) {
      return choice;
    }
  }
  return -1;
}

function isLike(event: PendingEvent, other: PendingEvent | null): boolean {
  if (other === null || other.kind !== event.kind || other.actor !== event.actor) return false;
  if (other.from !== event.from || other.name !== event.name) return false;
  return payloadType(other.payload) === payloadType(event.payload);
}
