/** The columns of the table: each kind of node, with each transport that changes what faults do. */
import { execFileSync } from 'node:child_process';
import { join, relative } from 'node:path';
import type { FaultedNodes } from '../../../sim/faults/index.ts';
import { machineBehaviours } from '../../../sim/scenario/schema/machine.ts';
import type { Usual } from './symptoms.ts';

export interface Column extends FaultedNodes, Usual {
  /** Its keys of a scenario in the folder `witnesses`. `folder` is for what it has to compile. */
  readonly keys: (folder: string) => object;
  /** After a fault, TCP waits for its next retransmission. */
  readonly recoversInMs: number;
  readonly needsCompiler?: true;
}

export const WITNESS_FOLDER = join(import.meta.dirname, 'witnesses');
export const SYNC_MS = 20;

export const LATENCY_MS = 10;
const network = (fifo = false) => ({
  network_assumptions: { latency_ms: LATENCY_MS, spread: 0, fifo },
});

const DATAGRAMS = {
  isFifo: false,
  latestBeatMs: LATENCY_MS + 0.5,
  latestSyncMs: SYNC_MS + 5,
  recoversInMs: 0,
};
/** A beat may have to open its connection first. */
const STREAMS = { ...DATAGRAMS, latestBeatMs: 3 * LATENCY_MS + 5, recoversInMs: 700 };

function cluster(type: Column['type'], protocol: string, isFifo = false): Column {
  const keys = { protocol, cluster_config: { nodes: 3 }, default_clients: false };
  return { ...DATAGRAMS, type, isFifo, keys: () => ({ ...keys, ...network(isFifo) }) };
}

/** Without `blocking_syncs`, a thread goes on before its sync ends, and reports it too soon. */
const OF_EXECUTABLES = Object.fromEntries(
  Object.keys(machineBehaviours).map((name) => [name, name === 'blocking_syncs']),
);

function programs(program: object, machine: unknown = 'mild'): object {
  return { programs: { n1: program, n2: program, n3: program }, machine, ...network() };
}

function onNode(VIA: string, transport: typeof DATAGRAMS): Column {
  const program = { run: './first.ts', next: ['./next.ts', './first.ts'], env: { VIA } };
  return { ...transport, type: 'programs', keys: () => programs(program) };
}

function executable(via: string, transport: typeof DATAGRAMS): Column {
  const compiled = (folder: string, version: number): string => {
    const out = join(folder, `witness-${version}`);
    const source = join(WITNESS_FOLDER, 'executable.c');
    execFileSync('cc', ['-pthread', `-DVERSION=${version}`, '-o', out, source]);
    return relative(WITNESS_FOLDER, out);
  };
  const keys = (folder: string): object => {
    const [run, next] = [compiled(folder, 0), compiled(folder, 1)];
    return programs({ run, next: [next, run], args: [via] }, OF_EXECUTABLES);
  };
  return { ...transport, type: 'programs', keys, needsCompiler: true };
}

/** Its nodes are n0 to n3, of which the first is no witness. */
const maelstrom: Column = {
  ...DATAGRAMS,
  type: 'maelstrom',
  keys: () => ({
    maelstrom: {
      bin: './first.ts',
      workload: 'echo',
      node_count: 4,
      time_limit: '3s',
      nemesis_interval: '1s',
      rate: 2,
      latency: LATENCY_MS,
    },
    machine: 'mild',
  }),
};

export const columns = {
  protocol: cluster('protocol', './protocol.ts'),
  class: cluster('class', './class.ts'),
  fifo: cluster('class', './class.ts', true),
  wasm: cluster('compiled', './module.wasm'),
  maelstrom,
  udp: onNode('udp', DATAGRAMS),
  tcp: onNode('tcp', STREAMS),
  http: onNode('http', STREAMS),
  'linux-udp': executable('udp', DATAGRAMS),
  'linux-tcp': executable('tcp', STREAMS),
} satisfies Record<string, Column>;

export type ColumnName = keyof typeof columns;
