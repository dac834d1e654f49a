/**
 * Snapshot and branch. Worlds with a new abstract state at the end of a round are saved, and later
 * runs start from forks of them, preferring those with the fewest visits per discovery. After
 * Ecoffet et al., "First return, then explore" (Go-Explore, Nature 2021). Cells lie at round
 * boundaries, where worlds are quiet enough to compare.
 */
import { valueOf, type RunInfo, type Strategy, type World } from '../../engine/index.ts';
import type { Enabled } from '../../engine/index.ts';
import { abstractState } from '../abstract.ts';
import type { SearchStrategy, SearchContext, Played, Runs, Watch } from '../search-strategy.ts';
import { Rng } from '../rng.ts';
import { Rounds } from './rounds.ts';

interface Cell {
  readonly world: World;
  readonly worldSeed: string;
  /** What is left of the budgets of its run. */
  readonly left: Int32Array;
  readonly tape: readonly number[];
  visits: number;
  /** Cells that were found from here. */
  found: number;
}

/** The most rounds that a run adds to its starting cell. */
const ROUNDS = 4;
/** The number of cells in the tournament that picks the next one. */
const TOURNAMENT = 6;
/** One run in this many starts from the initial state. */
const FRESH = 8;

export const branch: SearchStrategy = {
  name: 'branch',
  source: 'Ecoffet et al., First return, then explore, Nature 2021',
  begin: (context) => new Branching(context),
};

class Branching implements Runs {
  private readonly context: SearchContext;
  private readonly cells: Cell[] = [];
  private readonly known = new Set<number>();

  constructor(context: SearchContext) {
    this.context = context;
  }

  run(number: number, watch?: Watch): Played {
    const { context } = this;
    const rng = new Rng(context.seedOf(number));
    const cell = this.pick(rng);
    const strategy = new Taped(rng.bits());
    const world = cell === null ? context.copy(number, strategy) : cell.world.fork(strategy);
    const worldSeed = cell?.worldSeed ?? context.worldSeedOf(number);
    const before = cell?.tape ?? [];
    watch?.(world);
    let left = cell?.left ?? null;
    let isKept = false;
    for (let round = 1 + rng.below(ROUNDS); round > 0; round--) {
      if (left !== null) context.bounds.goOnWith(left);
      strategy.rounds = new Rounds(rng.bits(), 1);
      const { reason } = context.play(world, before.length + strategy.tape.length);
      left = context.bounds.left;
      if (reason !== 'events' || before.length + strategy.tape.length >= context.scope.horizon)
        break;
      // A run saves at most one world, because its later ones are similar.
      if (!isKept) isKept = this.keep(world, worldSeed, left, [...before, ...strategy.tape], cell);
    }
    if (world.violation === null) world.finish();
    const { violation } = world;
    const tape = [...before, ...strategy.tape];
    return { events: strategy.tape.length, violation, world, worldSeed, tape };
  }

  /** The best of a few random cells, or null for the initial state. */
  private pick(rng: Rng): Cell | null {
    const { cells } = this;
    if (cells.length === 0 || rng.below(FRESH) === 0) return null;
    let best: Cell | null = null;
    for (let i = 0; i < TOURNAMENT; i++) {
      const cell = cells[rng.below(cells.length)] as Cell;
      if (best === null || worth(cell) < worth(best)) best = cell;
    }
    if (best !== null) best.visits++;
    return best;
  }

  private keep(
    world: World,
    worldSeed: string,
    left: Int32Array,
    tape: readonly number[],
    from: Cell | null,
  ): boolean {
    const key = abstractState(world);
    if (this.known.has(key)) return false;
    this.known.add(key);
    if (from !== null) from.found++;
    this.cells.push({ world: world.fork(), worldSeed, left, tape, visits: 0, found: 0 });
    return true;
  }
}

function worth({ visits, found }: Cell): number {
  return visits / (1 + found);
}

/** Runs one round at a time and records the choices. */
class Taped implements Strategy {
  readonly name = 'branch';
  readonly order = 'untimed';
  readonly draw = valueOf;
  readonly tape: number[] = [];
  rounds: Rounds;

  constructor(seed: number) {
    this.rounds = new Rounds(seed, 1);
  }

  begin(info: RunInfo): void {
    this.rounds.begin(info);
  }

  choose(enabled: Enabled): number {
    const choice = this.rounds.choose(enabled);
    if (choice >= 0) this.tape.push(choice);
    return choice;
  }
}
