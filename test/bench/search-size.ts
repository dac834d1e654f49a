/** What an event costs in a search of 500 nodes, beside one of five. */
import { subject } from '../../sim/load/run/index.ts';
import { searchFor } from '../../sim/pipeline/index.ts';
import { exploreBatch } from '../../sim/search/index.ts';
import { figure, type Row } from './table.ts';

const SMALL = { nodes: 5, runs: 256 };
const LARGE = { nodes: 500, runs: 64 };

/** Processor microseconds for an event of Raft, with seed 1. */
function costOf(strategy: string, { nodes, runs }: typeof SMALL): number {
  const raft = subject({ protocol: 'raft', cluster_config: { nodes } });
  const search = searchFor({ subject: raft, seed: '1', strategy });
  const before = process.cpuUsage();
  const { events } = exploreBatch(search, 0, runs);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / events;
}

/** `phases` has its own row, because the cheap events of a few checks of progress hide its cost. */
export function searchSizeBench(): { goals: Row[] } {
  const goals = ['portfolio', 'phases'].map((strategy): Row => {
    // The first search warms up the compiler.
    costOf(strategy, SMALL);
    const small = costOf(strategy, SMALL);
    return {
      what: `${strategy}: the cost of an event with 500 nodes, over that with five`,
      measured: costOf(strategy, LARGE) / small,
      goal: { atMost: 5 },
      baseline: `five nodes: ${figure(small)} µs`,
      limit: 'a timeout sends 499 messages, and a loss scans all messages and checks all nodes',
    };
  });
  return { goals };
}
