/** Values, states and runs come back from their stored form, at each size where that changes. */
import { expect, test } from 'vitest';
import { deepFreeze, run, timed, type NodeView } from '../../sim/engine/index.ts';
import { traceEncoder, unpack } from '../../sim/trace/file/codec.ts';
import { readTrace } from '../../sim/trace/file/read.ts';
import { scan } from '../../sim/trace/file/scan.ts';
import { compactSnapshot, expandSnapshot } from '../../sim/trace/file/shared-fields.ts';
import type { Snapshot, Trace, TracedNode, TraceEvent } from '../../sim/trace/format.ts';
import { Mirror } from '../../sim/trace/mirror.ts';
import { replayTrace } from '../../sim/trace/replay.ts';
import { stateAfter, stateAt } from '../../sim/trace/state.ts';
import { makePinger, pingerWorld, recordPinger, stormy } from '../helpers/worlds/pinger.ts';
import { property, range, type Trial } from '../models/property.ts';

function expectRoundTrip(value: unknown): void {
  const bytes = traceEncoder().encode([value]);
  expect(JSON.stringify(unpack(bytes))).toBe(JSON.stringify([value]));
  expect(scan(bytes)).toBeNull();
  expect(scan(bytes.subarray(0, -1))).not.toBeNull();
  expect(scan(Buffer.concat([bytes, Uint8Array.of(0)]))).not.toBeNull();
}

test.each([0, 5, 7, 8, 15, 16, 31, 32, 53])(
  'numbers around 2^%i pass the scan, and come back',
  (bits) => {
    for (const by of [-1, 0, 0.5, 1]) {
      expectRoundTrip(2 ** bits + by);
      expectRoundTrip(-(2 ** bits) - by);
      expectRoundTrip(range(1, 9).map(() => 2 ** bits + by));
    }
  },
);

test.each([0, 1, 15, 16, 31, 32, 255, 256, 65_535, 65_536])(
  'so are texts, lists and maps of length %i',
  (length) => {
    expectRoundTrip('x'.repeat(length));
    expectRoundTrip('é'.repeat(length >> 1));
    expectRoundTrip(range(1, length).map((i) => i % 3 === 0 || i));
    if (length <= 256)
      expectRoundTrip(Object.fromEntries(range(1, length).map((i) => [`k${i}`, null])));
  },
);

type Fields = Record<string, unknown>;
const KEYS = ['a', 'b', '2', '10', 'constructor'];

function anyValue(trial: Trial, depth: number): unknown {
  const items = () => range(1, trial.below(4)).map(() => anyValue(trial, depth - 1));
  if (depth === 0 || trial.oneIn(3)) return trial.pick([0, 1, '', 'x', false, null]);
  const value = trial.oneIn(2)
    ? items()
    : Object.fromEntries(items().map((item) => [trial.pick(KEYS), item]));
  return trial.oneIn(4) ? deepFreeze(value) : value;
}

/** Changes one place of a mutable list or object. */
function change(trial: Trial, whole: object): void {
  const inner = Object.values(whole).filter((part): part is object => !Object.isFrozen(part));
  if (inner.length > 0 && !trial.oneIn(3)) change(trial, trial.pick(inner));
  else if (Array.isArray(whole))
    whole.splice(
      trial.below(whole.length + 1),
      trial.below(3),
      ...(trial.oneIn(3) ? [] : [anyValue(trial, 2)]),
    );
  else if (trial.oneIn(3)) Reflect.deleteProperty(whole, trial.pick(KEYS));
  else (whole as Fields)[trial.pick(KEYS)] = anyValue(trial, 2);
}

property('patches follow a state that is changed in place', { runs: 60, steps: 40 }, (trial) => {
  const node = { status: 'up', incarnation: 0, state: {} };
  const mirror = new Mirror(node as NodeView);
  let states = [structuredClone(node)] as readonly TracedNode[] | null;
  for (let step = 0; step < trial.steps; step++) {
    for (let count = trial.below(3); count > 0; count--) change(trial, node.state);
    const before = JSON.stringify(states);
    const earlier = states ?? [];
    const patches = structuredClone(mirror.update(node as NodeView) ?? []);
    states = stateAfter(earlier, { changes: [{ node: 0, patches }] } as TraceEvent);
    expect(states).toEqual([node]);
    expect(JSON.stringify(earlier)).toBe(before);
  }
});

test.each<[string, (string | number)[], unknown, unknown]>([
  ['add', ['list', 0], 9, [9, 1, 2]],
  ['add', ['list', 2], 9, [1, 2, 9]],
  ['add', ['list', 3], 9, null],
  ['add', ['list', 'name'], 9, null],
  ['add', ['list', 0], undefined, null],
  ['remove', ['list', 0], undefined, [2]],
  ['remove', ['list', 2], undefined, null],
  ['replace', ['list', 2], 9, null],
  ['replace', ['list', 0, 'inner'], 9, null],
  ['replace', ['list', 'length'], 0, []],
  ['replace', ['list', 'length'], 2, [1, 2]],
  ['replace', ['list', 'length'], 3, null],
  ['replace', ['list', 'length'], -1, null],
  ['add', ['list', 'length'], 1, null],
  ['add', ['__proto__'], 9, null],
])('the patch %s %j %j makes [1, 2] %j', (op, path, value, list) => {
  const node = { status: 'up', incarnation: 0, state: { list: [1, 2] } } as const;
  const changes = [{ node: 0, patches: [{ op, path: ['state', ...path], value }] }];
  expect(stateAfter([node], { changes } as TraceEvent)).toEqual(
    list && [{ ...node, state: { list } }],
  );
});

test.each<[(object | null)[], (object | null)[]]>([
  [
    [
      { all: [1], own: 1 },
      { all: [1], own: 2 },
    ],
    [
      { all: [1], own: 1 },
      { all: null, own: 2 },
    ],
  ],
  [
    [{ some: 1 }, { some: 1 }, { some: 2 }],
    [{ some: 1 }, { some: 1 }, { some: 2 }],
  ],
  [
    [{ all: 1 }, null],
    [{ all: 1 }, null],
  ],
])('the states %j are stored as %j', (states, stored) => {
  const snapshot = { index: -1, nodes: states.map((state) => ({ state })) } as Snapshot;
  const compact = compactSnapshot(snapshot);
  expect(compact.nodes.map(({ state }) => state)).toEqual(stored);
  expect(expandSnapshot(compact).nodes).toEqual(snapshot.nodes);
});

const setup = { seed: '7', faults: stormy, lossPpm: 50_000, clients: 2, nodes: 4 };

test.each([0, 1, 500, 1001])(
  'a run of %i events replays, and has its states at each end of a frame',
  (events) => {
    const { bytes, hash } = recordPinger(setup, 10_000, events);
    const trace = readTrace(bytes).trace as Trace;
    const replay = replayTrace(trace, (strategy, observer) =>
      makePinger(setup, strategy, observer),
    );
    expect(replay).toMatchObject({ divergence: null, events, hash });
    for (const count of [0, 1, 499, 500, 501, 1000, 1001].filter((one) => one <= events)) {
      const world = pingerWorld({ ...setup, strategy: timed });
      run(world, { untilUs: Infinity, maxEvents: count });
      const shorter = readTrace(recordPinger(setup, 10_000, count).bytes).trace as Trace;
      const patched = shorter.events.reduce(
        (states, event) => stateAfter(states, event) ?? [],
        stateAt(shorter, -1),
      );
      expect(stateAt(trace, count - 1)).toEqual(patched);
      expect(patched.map(({ status }) => status)).toEqual(world.nodes.map(({ status }) => status));
    }
  },
);

test('a cut or a flipped bit is noticed anywhere in a small trace', () => {
  const { bytes } = recordPinger(setup, 10_000, 3);
  const unnoticed = [...bytes.keys()].filter((at) => {
    const flipped = bytes.with(at, (bytes[at] ?? 0) ^ (1 << (at % 8)));
    return (
      at % 5 === 0 &&
      [bytes.subarray(0, at), flipped].some((one) => readTrace(one).problem === null)
    );
  });
  expect(unnoticed).toEqual([]);
});

test('a wrong checksum is shown with all eight digits', () => {
  const { bytes } = recordPinger(setup, 10_000, 3);
  const start = Number(
    /at byte (\d+):/.exec(
      readTrace(bytes.with(bytes.length - 1, 0xff ^ (bytes.at(-1) ?? 0))).problem ?? '',
    )?.[1],
  );
  const damaged = Buffer.from(bytes);
  damaged.writeUInt32LE(0xab, start + 5);
  expect(readTrace(damaged).problem).toMatch(/frame is [\da-f]{8}, not 000000ab/);
});
