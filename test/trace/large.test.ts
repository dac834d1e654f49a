/** Traces of large clusters and long runs: few snapshots, no states, and the size limit. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { onDisk } from '../../sim/cli/input/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { loadScenario, prepare } from '../../sim/scenario/index.ts';
import { diffTraces, joinParts, readPaged, readTrace, reopen } from '../../sim/trace/index.ts';
import { replayPrepared, runScenario, stateAt, writeTrace } from '../../sim/trace/index.ts';
import type { Trace, TraceFooter } from '../../sim/trace/index.ts';
import type { Extent } from '../../sim/trace/recorder.ts';
import { openStore, withStates } from '../../sim/report/viewer/index.ts';
import { lastEvents } from '../../sim/report/viewer/last-events.ts';
import { States } from '../../sim/report/viewer/model/states.ts';
import type { Store } from '../../sim/report/viewer/model/store.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const scenario = (nodes: number, duration: string) => `protocol: raft
cluster_config: { nodes: ${nodes} }
workload: { clients: 2 }
network_assumptions: { latency_ms: 10 }
duration: ${duration}
seed: 1
`;
const TEXT = `${scenario(70, '500ms')}faults:
  - { at: 100ms, crash: n2 }
  - { at: 200ms, restart: n2 }
`;

function prepared(text = TEXT) {
  const loaded = loadScenario(text, { file: 'large.yaml', catalogue });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded));
  return prepare(loaded.scenario, { seed: '1', catalogue });
}

function record(extent: Extent, text = TEXT) {
  const parts: Uint8Array[] = [];
  const about = { engine: 'test', file: 'large.yaml', text, mutants: [] };
  const sink = (part: Uint8Array) => void parts.push(part);
  const run = runScenario(prepared(text), { record: { about, sink, ...extent } });
  const bytes = joinParts(parts);
  const { trace, problem } = readTrace(bytes);
  if (problem !== null) throw new Error(problem);
  return { run, bytes, trace: trace as Trace };
}

function saved(name: string, content: Uint8Array | string): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const storeOf = (bytes: Uint8Array) => openStore(bytes).store as Store;
const full = record({});
const bare = record({ states: false });
const last = full.run.events - 1;

slow('large snapshots are rare, and the trace still replays', () => {
  const { trace, bytes } = full;
  expect(trace.snapshots.length).toBeGreaterThan(1);
  expect(trace.snapshots.length).toBeLessThan(last / 500);
  expect(bytes.length / last).toBeLessThan(600);
  expect(Buffer.from(writeTrace(trace)).equals(bytes)).toBe(true);
  expect(replayPrepared(trace, prepared()).divergence).toBeNull();
});

test.each([500, 1000, 1500])('the last %i events begin with a snapshot', (most) => {
  const store = storeOf(lastEvents(full.bytes, most));
  expect(store.first).toBeGreaterThan(0);
  expect(new States(store).at(last)).toEqual(stateAt(full.trace, last));
});

test('a trace without states has the same events', () => {
  const events = full.trace.events.map((event) => ({ ...event, changes: undefined }));
  expect(JSON.stringify(bare.trace.events)).toBe(JSON.stringify(events));
  expect(diffTraces(bare.trace, full.trace).index).toBeNull();
  expect(() => stateAt(bare.trace, 0)).toThrow('no states');
});

slow('what all nodes begin with is stored once, and every reader restores it', () => {
  const text = scenario(200, '1ms').replace('raft', 'consistent-hashing');
  const whole = record({}, text);
  const { trace, bytes } = record({ states: false }, text);
  expect(bytes.length).toBeLessThan(whole.bytes.length / 10);
  const first = JSON.stringify(stateAt(whole.trace, -1));
  for (const read of [trace, readPaged(bytes, 0).trace, reopen(bytes, 0)] as Trace[]) {
    expect(JSON.stringify(stateAt(read, -1))).toBe(first);
    expect(Buffer.compare(writeTrace(read), bytes)).toBe(0);
  }
  expect(JSON.stringify(new States(storeOf(bytes)).at(-1))).toBe(first);
  const mixed = writeTrace({ ...trace, header: whole.trace.header });
  expect(readTrace(mixed).problem).toContain('only a trace without states has shared fields');
});

slow('a final state that differs is found by replay and by the viewer', () => {
  const footer = bare.trace.footer as TraceFooter;
  const trace = {
    ...bare.trace,
    footer: { ...footer, stateHashes: footer.stateHashes?.with(6, 1) },
  };
  const { divergence } = replayPrepared(trace, prepared());
  expect(divergence?.message).toBe('the state of n7 differs at the end');
  expect(withStates(storeOf(writeTrace(trace)))).toBeNull();
});

slow('the viewer takes no states from another run', () => {
  const header = { ...bare.trace.header, seed: '2' };
  const footer = { ...(bare.trace.footer as TraceFooter), stateHashes: undefined };
  expect(withStates(storeOf(writeTrace({ ...bare.trace, header, footer })))).toBeNull();
});

slow.each([0, 1700, last])('the viewer computes the states around event %i', (index) => {
  const store = withStates(storeOf(bare.bytes), index, 70 * 1200) as Store;
  expect(store.count - store.first).toBeLessThan(1700);
  expect(store.event(index)).toEqual(full.trace.events[index]);
  store.scan();
  expect(new States(store).at(index)).toEqual(stateAt(full.trace, index));
});

slow('a trace that is read from the disk frame by frame is the same', () => {
  const source = onDisk(saved('full.msgpack', full.bytes), 0) ?? new Uint8Array();
  for (const trace of [readPaged(source, 0).trace, reopen(source, 0)]) {
    expect(Buffer.from(writeTrace(trace as Trace)).equals(full.bytes)).toBe(true);
  }
});

test.each([true, false])(
  'at its limit a trace ends, and the run goes on (states: %s)',
  async (states) => {
    const told: number[] = [];
    const { run, trace, bytes } = record({
      states,
      mostBytes: 300_000,
      onFull: (n) => told.push(n),
    });
    expect([run.hash, run.verdicts]).toEqual([full.run.hash, full.run.verdicts]);
    expect(bytes.length).toBeLessThan(310_000);
    expect(told).toEqual([trace.events.length]);
    expect(trace.footer?.verdicts.filter(({ outcome }) => outcome !== 'unknown')).toEqual([]);
    expect(await cli(['replay', saved('cut.msgpack', bytes)])).toMatchObject({
      code: 3,
      out: expect.stringContaining('the recorded part is the same run'),
      err: expect.stringContaining(`only the first ${trace.events.length} of ${run.events} events`),
    });
  },
);

test('a trace that ends before the violation names it, and never passes', async () => {
  const text = readFileSync('scenarios/unique-ids/clock-set-back.yaml', 'utf8');
  const { run, bytes } = record({ mostEvents: 3 }, text);
  const { code, err } = await cli(['replay', saved('early.msgpack', bytes), '--lenient']);
  expect(err).toContain(`after them, ${run.violation?.invariant} was violated`);
  expect(code).toBe(3);
  // A limit at the last event leaves nothing out.
  expect(record({ mostEvents: run.events }, text).bytes).toEqual(record({}, text).bytes);
});

test.each([
  [99, '-q', 'states every 500 events'],
  [100, '-q', 'final states'],
  [100, '-v', 'states every 500 events'],
])('a run of %i nodes with %s replays, and compares %s', async (nodes, flag, compared) => {
  const out = join(folder, 'run.msgpack');
  await cli(['run', saved('run.yaml', scenario(nodes, '220ms')), '--out', out, flag]);
  expect(await cli(['replay', out])).toMatchObject({
    code: 0,
    out: expect.stringContaining(compared),
  });
});

slow.each([
  ['conflict_resolution', 'eventual'],
  ['conflict_resolution', 'causal'],
  ['partitioning', 'eventual'],
  ['transaction', 'linearizable'],
])('an event of %s, %s, on 150 nodes takes at most 600 bytes', (problem, level) => {
  const { text } = subject(
    JSON.stringify({
      problem_type: problem,
      consistency_requirement: level,
      cluster_config: { nodes: 150 },
      max_events: 10_000,
    }),
  );
  const { run, bytes } = record({ states: false }, text);
  expect([run.events, run.violation]).toEqual([10_000, null]);
  expect(bytes.length / run.events).toBeLessThan(600);
});
