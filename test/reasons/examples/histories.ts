/** Histories that are valid, but leave a doubt. */
import { run, type Example, type Examples } from '../example.ts';
import { operating } from './programs.ts';

/** One node with counters, whose `add` is this statement. */
export function eventualCounter(add: string): Example {
  const scenario = {
    protocol: './counter.mjs',
    cluster_config: { nodes: 1 },
    workload: { clients: 2, operations: 'counter' },
    consistency_requirement: 'eventual',
    duration: '300ms',
  };
  const source = `export default function createNode() {
    const sums = {};
    return {
      receive() {},
      submit({ type, key, by }) {
        sums[key] ??= 0;
        if (type === 'add') ${add};
        return sums[key];
      },
      observe: () => ({}),
    };
  }`;
  return run(scenario, { 'counter.mjs': source });
}

/** A counter that reads 1, and is then read by this call. */
export function readAgain(call: string): Example {
  const read = "'read', 'x', async () =>";
  return operating(["'add', 'x', 1, async () => {}", `${read} 1`, `${read} ${call}`]);
}

export const ofHistories: Examples = {
  'eventual-updates-lost': eventualCounter('sums[key] = Math.max(sums[key], by)'),
  'history-read-without-value': readAgain('undefined'),
};
