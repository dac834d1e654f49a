/** Drawn faults keep to what their kinds promise, and reach the clients of a protocol. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { World } from '../../sim/engine/index.ts';
import { latestFaultText } from '../../sim/faults/index.ts';
import { simpler } from '../../sim/shrink/timed/simpler-timelines.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

function moduleOf(name: string, code: string): string {
  writeFileSync(join(folder, `${name}.mjs`), code);
  return `./${name}.mjs`;
}

/** The clocks of two nodes must agree within `marginMs`. `bound` is the tolerated drift. */
const CLOCKS = moduleOf(
  'clocks',
  `export const protocol = {
  name: 'clocks',
  durable: [],
  takesPuts: false,
  driftBoundPpm: ({ bound }) => bound || null,
  start(_durable, { marginMs }, effects) {
    effects.setTimer('read', 20, 20);
    return { marginMs, time: 0 };
  },
  onTimer: {
    read(state, effects) {
      state.time = effects.now();
      effects.setTimer('read', 20, 20);
    },
  },
  onMessage: {},
  onRequest() {},
  observe: () => ({ log: null }),
};

export const defaultOptions = { marginMs: 0, bound: 0 };

export const invariants = {
  close: ([one, other]) => Math.abs(one.time - other.time) <= one.marginMs,
};`,
);

/** One node counts for its clients. Without `options.detectsRetries`, it adds a retry again. */
const COUNTER = moduleOf(
  'counter',
  `export const protocol = {
  name: 'counter',
  durable: [],
  start: (_durable, { detectsRetries }) => ({ detectsRetries, runs: {} }),
  onRequest(state, request, effects) {
    const key = request.client + ' ' + request.sequence;
    if (!state.detectsRetries || !state.runs[key]) state.runs[key] = (state.runs[key] ?? 0) + 1;
    effects.respond(request, { type: 'ok', value: null });
  },
  onMessage: {},
  onTimer: {},
  observe: () => ({ log: null }),
};

export const defaultOptions = { detectsRetries: true };

export const invariants = {
  once: (nodes) => nodes.every(({ runs }) => Object.values(runs).every((count) => count === 1)),
};`,
);

/** The invariant that a search with seed 1 finds violated, or null. */
async function foundIn(protocol: string, scenario: object, ...flags: string[]): Promise<unknown> {
  const file = join(folder, 'test.yaml');
  writeFileSync(file, JSON.stringify({ protocol, duration: '2s', seed: 1, ...scenario }));
  const usual = ['--runs', '60', '--jobs', '1', '--out', `${folder}/`, '--json'];
  const { code, out, err } = await cli(['search', file, ...usual, ...flags]);
  const { found } = JSON.parse(out);
  expect(code, out + err).not.toBe(2);
  return found?.invariant ?? null;
}

const clocks = (faults: object, options: object) => ({
  cluster_config: { nodes: 2 },
  faults,
  options,
});

slow.each(['timelines', 'aimed'])('%s keeps `clock` within 5 s', async (strategy) => {
  const found = (marginMs: number) =>
    foundIn(CLOCKS, clocks({ clock: 'n1' }, { marginMs }), '--strategy', strategy);
  expect(await found(5020)).toBeNull();
  expect(await found(4000)).toBe('nodes/close');
});

test('a shrink moves no two jumps onto each other beyond that bound', () => {
  const fault = { kind: 'clock-step', nodes: ['n1'], byUs: 4_000_000 } as const;
  const faults = [0, 900_000].map((atUs) => ({ atUs, forUs: 500_000, fault }));
  const starts = [...simpler(faults, [], [])].flatMap(([first, second]) =>
    first && second ? [second.atUs - first.atUs - (first.forUs ?? 0)] : [],
  );
  expect(starts.length).toBeGreaterThan(0);
  expect(Math.min(...starts)).toBeGreaterThan(0);
});

slow.each(['timelines', 'aimed', 'paced'])('%s keeps to driftBoundPpm', async (strategy) => {
  const found = (marginMs: number) =>
    foundIn(
      CLOCKS,
      clocks({ 'clock-drift': 'n1' }, { marginMs, bound: 20_000 }),
      '--strategy',
      strategy,
    );
  expect(await found(61)).toBeNull();
  expect(await found(25)).toBe('nodes/close');
});

test.each(['faults: [clock-drift]', 'random_faults: { kinds: [clocks], every: 1s }'])(
  'a single run with `%s` keeps to driftBoundPpm, and no clock jumps',
  (faults) => {
    const lease = 'options: { reads: lease, clock_bound_ms: 3 }';
    const rates = new Set<number>();
    runText(
      `protocol: raft\ncluster_config: { nodes: 3 }\n${lease}\n${faults}\nduration: 4s`,
      '1',
      (world) => {
        for (const { clock } of world.nodes) {
          rates.add(Math.abs(clock.driftPpm));
          expect(clock.read(world.now)).toBe(clock.readMonotonic(world.now));
        }
      },
    );
    expect(rates).toEqual(new Set([0, 10_000]));
  },
);

const counter = (kind: string, detectsRetries: boolean, nodes = 2) => ({
  cluster_config: { nodes },
  workload: { clients: 2 },
  retry: { attempt_timeout_ms: 100 },
  invariants: ['nodes/once'],
  skip: ['history/eventual'],
  faults: { [kind]: 'n1' },
  options: { detectsRetries },
});

slow.each(['loss', 'delay'])("a model's %s makes clients retry, also at one node", async (kind) => {
  expect(await foundIn(COUNTER, counter(kind, false, 1))).toBe('nodes/once');
  expect(await foundIn(COUNTER, counter(kind, true, 1))).toBeNull();
});

slow.each(['duplicate', 'replay-old'])("a model's %s repeats no request", async (kind) => {
  expect(await foundIn(COUNTER, counter(kind, false))).toBeNull();
});

/** The links on which this fault of a timeline loses messages, and what its story says. */
function lossOn(fields: string): [string, string | null] {
  const cluster = 'protocol: raft\ncluster_config: { nodes: 3 }\nworkload: { clients: 1 }';
  const fault = `faults: [{ at: 0s, loss: { probability: 1, ${fields} } }]`;
  const world: World = runText(`${cluster}\n${fault}\nduration: 1ms`, '1');
  const lost: string[] = [];
  const names = [...world.actorIndex.keys()];
  world.observer = {
    afterEvent() {},
    onSend: ({ from, to, dropped }) => dropped !== null && lost.push(`${names[from]}>${names[to]}`),
  };
  for (const from of names.keys())
    for (const to of names.keys()) if (from !== to) world.transmit(0, from, to, { type: 'Ping' });
  return [lost.join(' '), world.struck && latestFaultText(world, world.struck.done)];
}

const SPARED = '; the links of clients are spared';

test.each([
  ['', 'n1>n2 n1>n3 n2>n1 n2>n3 n3>n1 n3>n2', `messages are lost${SPARED}`],
  ['between: n3', 'n1>n3 n2>n3 n3>n1 n3>n2', `messages from and to n3 are lost${SPARED}`],
  ['from: n1, to: n2', 'n1>n2', 'messages from n1 to n2 are lost'],
  ['from: n1, to: c1', 'n1>c1', 'messages from n1 to c1 are lost'],
  ['to: n2', 'n1>n2 n3>n2', `messages to n2 are lost${SPARED}`],
  [
    'from: n1, clients: true',
    'n1>n2 n1>n3 n1>c1',
    'messages from n1, also those of clients, are lost',
  ],
  ['between: c1', 'n1>c1 n2>c1 n3>c1 c1>n1 c1>n2 c1>n3', 'messages from and to c1 are lost'],
])('loss with { %s } hits %s', (fields, links, text) => {
  expect(lossOn(fields)).toEqual([links, `100 % of the ${text}`]);
});

test('`between` does not go with `from`, and both need known names', () => {
  expect(() => lossOn('between: n1, from: n2')).toThrow('either "between", or "from" and "to"');
  expect(() => lossOn('from: n9')).toThrow('n9');
});
