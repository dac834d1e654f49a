/** The commands that the benchmark times, and the project in which they run. */
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { BUILT } from '../process.ts';

export interface Job {
  /** `--only` takes it. */
  readonly name: string;
  readonly what: string;
  /** The arguments of Node, in the project's folder. */
  readonly args: readonly string[];
  /** How many times as fast as the other checkout it should be. */
  readonly goal: number;
  /** The default is processor time. */
  readonly inRealTime?: true;
  /** A job that is run first, for its files. */
  readonly after?: Job;
  readonly pairs: number;
}

const SCHISM = join('node_modules/schism', BUILT);
const SEARCH_RUNS = 300;
const NODES = { raft: 3, 'multi-paxos': 3, pbft: 4 };

export const LONG_TRACE = 'out/long-1.msgpack';

export const LONG_RUN: Job = {
  name: 'run',
  what: 'run of 300 s',
  args: [SCHISM, 'run', 'long.yaml'],
  goal: 2,
  pairs: 5,
};

export const JOBS: readonly Job[] = [
  LONG_RUN,
  {
    name: 'replay',
    what: 'replay of that run',
    args: [SCHISM, 'replay', LONG_TRACE],
    goal: 2,
    after: LONG_RUN,
    pairs: 3,
  },
  {
    name: 'property',
    what: "the guide's passing property of a class, in real time",
    args: ['property.mjs'],
    goal: 1.5,
    inRealTime: true,
    pairs: 3,
  },
  {
    name: 'first',
    what: "the README's first command",
    args: [SCHISM, 'split-brain.yaml'],
    goal: 1,
    pairs: 21,
  },
  ...Object.keys(NODES).map((name) => ({
    name,
    what: `search of ${name}, ${SEARCH_RUNS} runs`,
    args: [SCHISM, 'search', `${name}.yaml`, '--runs', String(SEARCH_RUNS), '--jobs', '1'],
    goal: 1,
    pairs: 3,
  })),
];

/** The files come from this checkout, so that both sides get the same. */
export function writeProject(folder: string, checkout: string): void {
  mkdirSync(join(folder, 'node_modules'), { recursive: true });
  symlinkSync(checkout, join(folder, 'node_modules/schism'));
  symlinkSync(join(checkout, 'node_modules/fast-check'), join(folder, 'node_modules/fast-check'));
  cpSync('test/examples/consensus', join(folder, 'consensus'), { recursive: true });
  cpSync('scenarios/split-brain.yaml', join(folder, 'split-brain.yaml'));
  cpSync(join(import.meta.dirname, 'property.mjs'), join(folder, 'property.mjs'));
  const write = (name: string, protocol: string, nodes: number, more: object = {}): void => {
    const scenario = { protocol, cluster_config: { nodes }, workload: { clients: 2 }, seed: 1 };
    writeFileSync(join(folder, `${name}.yaml`), JSON.stringify({ ...scenario, ...more }));
  };
  write('long', 'raft', 3, { duration: '300s' });
  for (const [protocol, nodes] of Object.entries(NODES)) write(protocol, protocol, nodes);
}
