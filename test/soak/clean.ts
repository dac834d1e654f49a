/**
 * A long check for false alarms. A part is one world of one protocol with its own seed: first runs
 * of the default search, then long timed runs with random faults.
 */
import { searchOf } from '../../sim/pipeline/index.ts';
import type { Subject } from '../../sim/load/run/index.ts';
import {
  Allotment,
  BLOCK,
  SearchContext,
  swarm,
  type SearchStrategy,
  type Runs,
} from '../../sim/search/index.ts';
import { protocols } from '../helpers/clean-protocols.ts';
import { cleanWorlds } from './clean-worlds.ts';
import type { Part, Soak } from './soak.ts';

/** The number of parts per protocol. No protocol has more worlds. */
const PARTS = 64;
/** The shares of each protocol's events that the default search gets. */
const SEARCHED = 5;
/**
 * Parts start at each of this many blocks in turn, because some strategies run only in later ones.
 */
const BLOCKS = 13;

/** Shares of the events; others have 15. The four small protocols are several times as fast. */
const shares: Readonly<Record<string, number>> = {
  raft: 180,
  'multi-paxos': 170,
  pbft: 170,
  broadcast: 5,
  'consistent-cut': 55,
  'two-generals': 55,
  overload: 100,
  'unique-ids': 100,
};

const shareOf = (protocol: string) => shares[protocol] ?? 15;
const allShares = protocols.reduce((sum, protocol) => sum + shareOf(protocol), 0);
const worlds = new Map<string, readonly Subject[]>();

export const clean: Soak = {
  what: 'events of every clean protocol, with its options varied',
  amount: 1_000_000_000,
  parts: () => protocols.length * PARTS,
  run(index, amount) {
    const protocol = protocols[Math.floor(index / PARTS)] as string;
    const all = worlds.get(protocol) ?? cleanWorlds(protocol);
    worlds.set(protocol, all);
    if (all.length > PARTS) throw new Error(`${protocol} has more worlds than parts`);
    const share = amount / allShares / PARTS;
    return play(
      all[(index % PARTS) % all.length] as Subject,
      index,
      share * shareOf(protocol),
      share * SEARCHED,
    );
  },
};

/** Runs at least `events` events, or until the first alarm. */
function play(subject: Subject, index: number, events: number, searched: number): Part {
  const { makeWorld, scope, portfolio, seed } = searchOf(subject, { seed: String(index) });
  const context = new SearchContext(makeWorld, scope, seed);
  // A protocol that treats silence as a crash does not tolerate random faults.
  const hasSwarm = portfolio.arms.some(({ arm }) => arm === swarm);
  const playing = new Map<SearchStrategy, Runs>();
  // It learns nothing, so that an alarm follows from the seed and the run's number.
  const allotment = new Allotment(portfolio, seed);
  let done = 0;
  for (let number = (index % BLOCKS) * BLOCK; done < events; number++) {
    if (number % BLOCK === 0) playing.clear();
    const arm = done < searched || !hasSwarm ? allotment.strategyOf(number) : swarm;
    const runs = playing.get(arm) ?? arm.begin(context);
    playing.set(arm, runs);
    const { violation, events: played } = runs.run(number);
    done += played;
    if (violation === null) continue;
    const where = `seed ${seed}, run ${number} (${arm.name}) of\n${subject.text}`;
    return { done, alarms: [`${violation.invariant}: ${violation.message}; ${where}`] };
  }
  return { done };
}
