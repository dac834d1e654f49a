/** Generates each kind of fault that a scenario can write. */
import * as fc from 'fast-check';
import { behaviourNames } from '../../../sim/faults/index.ts';

const { constant, constantFrom, record } = fc;

/** The node that lies, in the scenarios that have one. */
export const LIAR = 'n2';

const node = constantFrom('n1', 'n2', 'n3', 'n4');
const nodes = fc.oneof(node, constantFrom('{leader}', '{any}')).map((one) => [one]);
const sides = constantFrom(
  [['n1'], ['n2', 'n3', 'n4']],
  [
    ['n1', 'n2'],
    ['n3', 'n4'],
  ],
);
const ppm = constantFrom(100_000, 400_000, 900_000);
export const durationUs = fc.integer({ min: 1, max: 400 }).map((ms) => 1000 * ms);
const liar = constant([LIAR]);
const nothing = constant({});
const ofNodes = record({ nodes });

const problem = constantFrom(
  'lying-fsync',
  'torn-write',
  'lose-unsynced',
  'corrupt-entry',
  'full',
  'failing',
);

/** The parameters of each kind. */
export const faults = {
  partition: record({ sides }),
  isolate: ofNodes,
  'lasting-cut': record({ from: constant(['n1']), to: constant(['n2']) }),
  'one-way': record({ from: constant(['n1']), to: constantFrom(['n2'], ['n3', 'n4']) }),
  bridge: constant({ sides: [['n1'], ['n3', 'n4']], bridge: ['n2'] }),
  'majorities-ring': nothing,
  'random-halves': nothing,
  'random-partition': nothing,
  'region-partition': constant({ regions: ['eu'] }),
  flapping: record({ sides, downUs: durationUs, upUs: durationUs }),
  loss: record({ ppm }),
  duplicate: record({ ppm }),
  delay: record({ medianUs: durationUs, shape: constantFrom('fixed', 'heavy-tail') }),
  reorder: record({ ppm, byUs: durationUs }),
  'replay-old': record({ ppm }),
  crash: ofNodes,
  kill: ofNodes,
  stop: record({ nodes, graceUs: durationUs }),
  upgrade: ofNodes,
  restart: ofNodes,
  wipe: ofNodes,
  failpoint: record({
    nodes: node.map((one) => [one]),
    before: constantFrom('write', 'sync'),
    effect: constantFrom('crash', 'kill'),
  }),
  corrupt: ofNodes,
  destroy: ofNodes,
  stall: ofNodes,
  pause: ofNodes,
  resume: ofNodes,
  'clock-step': record({ nodes, byUs: constantFrom(300_000, -300_000) }),
  'clock-drift': record({ nodes, ppm: constantFrom(200_000, -200_000) }),
  break: ofNodes,
  'one-sided-break': ofNodes,
  'error-reply': ofNodes,
  blackhole: ofNodes,
  dns: ofNodes,
  'new-address': ofNodes,
  disk: fc.oneof(
    record({ nodes, problem }),
    record({ nodes, problem: constant('slow'), byUs: durationUs }),
  ),
  heal: record({ what: constantFrom('all', 'partitions', 'messages', 'nodes', 'clocks', 'disks') }),
  byzantine: record({
    nodes: liar,
    behaviours: fc.subarray([...behaviourNames], { minLength: 1 }),
  }),
  amnesia: record({ nodes: liar }),
  twin: record({ nodes: liar }),
  request: record({
    node: fc.oneof(node, constant('{leader}')),
    command: fc.nat(2).map((value) => ({ type: 'put', key: 'x', value })),
  }),
};

export type Kind = keyof typeof faults;

/** These name a pending event, so the verb that makes each of them generates it. */
export const verbsOfFaults = {
  lose: 'drop',
  repeat: 'duplicate',
  expire: 'expire',
  'cut-broadcast': 'cut-broadcast',
  lie: 'lie',
};

export const faultOfKind = (kind: Kind) =>
  (faults[kind] as fc.Arbitrary<object>).map((fields) => ({ kind, ...fields }));

export const anyFault = fc.oneof(...(Object.keys(faults) as Kind[]).map(faultOfKind));
