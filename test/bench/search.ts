/** The speed of the search: each strategy compared with the bare loop, and complete arms. */
import { run, timed, type Strategy } from '../../sim/engine/index.ts';
import {
  arms,
  explore,
  Follow,
  forever,
  SearchContext,
  only,
  Pct,
  Pos,
  RandomWalk,
  Rounds,
  TapeStrategy,
} from '../../sim/search/index.ts';
import { raftSearch } from '../helpers/raft-search.ts';

const RUNS = 400;
const ROUNDS = 7;

type Create = (seed: number, horizon: number) => Strategy;

export const strategies: Readonly<Record<string, Create>> = {
  'random-walk': (seed) => new RandomWalk(seed),
  follow: (seed) => new Follow(seed),
  rounds: (seed) => new Rounds(seed),
  pct: (seed, horizon) => new Pct(seed, horizon),
  pos: (seed, horizon) => new Pos(seed, horizon),
};

function cpuSeconds(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

/** Records a strategy's choices. */
class Taping implements Strategy {
  readonly name = 'taping';
  readonly order = 'untimed';
  readonly tape: number[] = [];
  readonly draw = (key: number, bound: number): number => timed.draw(key, bound);
  private readonly inner: Strategy;

  constructor(inner: Strategy) {
    this.inner = inner;
  }

  begin(info: Parameters<Strategy['begin']>[0]): void {
    this.inner.begin(info);
  }

  choose(enabled: Parameters<Strategy['choose']>[0], step: number): number {
    const choice = this.inner.choose(enabled, step);
    this.tape.push(choice);
    return choice;
  }
}

/**
 * A strategy's overhead in thousandths of the bare loop's time. The baseline repeats the same runs
 * with the recorded choices. The two alternate, and the best round of each counts.
 */
export function overhead(create: Create): Record<string, number> {
  const { makeWorld, scope, seed } = raftSearch();
  const context = new SearchContext(makeWorld, scope, seed);
  const { horizon } = scope;
  const tapes: number[][] = [];
  let events = 0;
  for (let number = 0; number < RUNS; number++) {
    const strategy = new Taping(create(context.seedOf(number), horizon));
    events += context.play(context.copy(number, strategy)).events;
    tapes.push(strategy.tape);
  }
  const play = (strategyOf: (number: number) => Strategy) => () => {
    for (let number = 0; number < RUNS; number++) {
      run(
        context.copy(number, strategyOf(number)),
        { untilUs: forever, maxEvents: horizon },
        context.choices,
      );
    }
  };
  const searching = play((number) => create(context.seedOf(number), horizon));
  const bare = play((number) => new TapeStrategy(tapes[number] as number[]));
  let [searched, read] = [Infinity, Infinity];
  for (let round = 0; round < ROUNDS; round++) {
    searched = Math.min(searched, cpuSeconds(searching));
    read = Math.min(read, cpuSeconds(bare));
  }
  return {
    events_per_cpu_second: Math.round(events / searched),
    bare_events_per_cpu_second: Math.round(events / read),
    runs_per_cpu_second: Math.round(RUNS / searched),
    overhead_thousandths: Math.round(1000 * (searched / read - 1)),
  };
}

/** A whole arm, world copies, probes and abstract states included. */
function armRate(events: number): Record<string, Record<string, number>> {
  return Object.fromEntries(
    arms.map((arm) => {
      let done = { runs: 0, events: 0 };
      const seconds = cpuSeconds(() => {
        done = explore(raftSearch({ portfolio: only(arm) }), { events });
      });
      return [
        arm.name,
        {
          events_per_cpu_second: Math.round(done.events / seconds),
          runs_per_cpu_second: Math.round(done.runs / seconds),
        },
      ];
    }),
  );
}

/**
 * Measures the cost of each strategy and arm. `schism mutants` measures how soon they find bugs.
 */
export function searchBench(): Record<string, unknown> {
  const entries = Object.entries(strategies);
  return {
    strategies: Object.fromEntries(entries.map(([name, create]) => [name, overhead(create)])),
    arms: armRate(200_000),
  };
}
