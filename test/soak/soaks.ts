/** The soaks by their names. */
import type { Task } from '../../sim/support/threads/index.ts';
import { simulatedAdvice } from './advice.ts';
import { checkers } from './checkers.ts';
import { clean } from './clean.ts';
import { doctor } from './doctor.ts';
import { histories } from './histories.ts';
import { judged } from './judged.ts';
import { multiPaxos } from './multi-paxos.ts';
import { everyMutant } from './mutants.ts';
import { pbft } from './pbft.ts';
import { raft } from './raft.ts';
import { search } from './search.ts';
import { serverSoaks } from './servers.ts';
import type { Part, Soak } from './soak.ts';
import { stories } from './stories.ts';
import { outside, tests } from './suites.ts';
import { voting } from './voting.ts';

export const soaks: Readonly<Record<string, Soak>> = {
  advice: simulatedAdvice,
  checkers,
  clean,
  judged,
  mutants: everyMutant,
  raft,
  'multi-paxos': multiPaxos,
  pbft,
  voting,
  doctor,
  search,
  ...serverSoaks,
  stories,
  histories,
  tests,
  outside,
};

export const task: Task<{ name: string; amount: number; first: number }, Part> = {
  module: 'test/soak/soaks.ts',
  open({ name, amount, first }) {
    return (index) => (soaks[name] as Soak).run(first + index, amount);
  },
};
