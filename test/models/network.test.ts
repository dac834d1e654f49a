/** The network loses, repeats and delays a protocol's messages as configured, and only so. */
import assert from 'node:assert/strict';
import { expect, test } from 'vitest';
import { defaultNetwork, latencyOf, nodeName } from '../../sim/engine/index.ts';
import type { NetworkConfig, NodeStatus } from '../../sim/engine/index.ts';
import { everyOutcome, property, range } from './property.ts';
import { assertSameNotes, data, Puppets, type Note } from './puppets.ts';

const MILLION = 1_000_000;
const DELAY_US = 7000;
const REGIONS = [0, 1, 1];
const REGION_US = [
  [1000, 4000],
  [6000, 2000],
];

const reaches = [
  'partitioned',
  'lost at a node that is down',
  'waits for a pause',
  'kept in order',
];

property(
  'each message arrives when the faults say',
  { runs: 150, steps: 120, reaches },
  (trial) => {
    const network: NetworkConfig = {
      ...defaultNetwork,
      latencyUs: 3000,
      shape: trial.pick(['fixed', 'uniform', 'uniform']),
      spread: 0,
      fifo: trial.oneIn(3),
      duplicatePpm: trial.pick([0, 0, MILLION]),
      ...(trial.oneIn(3) && { regions: REGIONS, regionLatencyUs: REGION_US }),
    };
    const strictFifo = trial.oneIn(2);
    const puppets = new Puppets(trial, { network }, strictFifo ? { strictFifo } : {});
    const { world } = puppets;
    const statuses: NodeStatus[] = ['up', 'up', 'up'];
    const blocked = new Set<string>();
    const delayed = new Set<number>();
    const lastArrivals = new Map<string, number>();
    const inFlight = new Set<{ readonly id: number; readonly to: number; readonly at: number }>();
    let sent = 0;
    let dropped = 0;

    function send(from: number, to: number): void {
      if (statuses[from] !== 'up') return;
      const id = ++sent;
      const link = `${from}>${to}`;
      puppets.act(from, (effects) => effects.send(nodeName(to), data(id)));
      if (blocked.has(link)) {
        dropped++;
        return trial.reach('partitioned');
      }
      const regional = network.regionLatencyUs?.[REGIONS[from] as number]?.[REGIONS[to] as number];
      const delayUs = DELAY_US * [from, to].filter((node) => delayed.has(node)).length;
      const due = world.now + (regional ?? network.latencyUs) + delayUs;
      for (const copy of range(0, network.duplicatePpm / MILLION)) {
        const at = network.fifo ? Math.max(due, (lastArrivals.get(link) ?? 0) + 1) : due;
        lastArrivals.set(link, at);
        trial.reach('kept in order', at > due + 100);
        if (copy === 0 || !(network.fifo && strictFifo)) inFlight.add({ id, to, at });
      }
    }
    function block(from: number, to: number): void {
      puppets.inject({ kind: 'one-way', from: [nodeName(from)], to: [nodeName(to)] });
      blocked.add(`${from}>${to}`);
    }
    function delay(node: number): void {
      puppets.inject({
        kind: 'delay',
        medianUs: DELAY_US,
        shape: 'fixed',
        between: [nodeName(node)],
      });
      delayed.add(node);
    }
    function heal(): void {
      const what = trial.pick(['partitions', 'messages']);
      puppets.inject({ kind: 'heal', what });
      (what === 'partitions' ? blocked : delayed).clear();
    }
    function changeStatus(node: number): void {
      const kind = trial.pick(['crash', 'kill', 'pause', 'restart', 'restart', 'resume']);
      puppets.inject({ kind, nodes: [nodeName(node)] });
      if (kind === 'crash' || kind === 'kill') statuses[node] = 'down';
      if (kind === 'pause' && statuses[node] === 'up') statuses[node] = 'paused';
      if (kind === (statuses[node] === 'down' ? 'restart' : 'resume')) statuses[node] = 'up';
    }

    for (let step = 0; step < trial.steps; step++) {
      const from = trial.below(3);
      const act = trial.oneIn(3) ? trial.pick([block, delay, heal, heal, changeStatus]) : send;
      act(from, (from + trial.between(1, 2)) % 3);
      const before = world.now;
      puppets.wait(1000 * trial.below(2));
      const arrived: Note[] = [];
      for (const message of inFlight) {
        const { id, to, at } = message;
        if (at > world.now || statuses[to] === 'paused') continue;
        inFlight.delete(message);
        trial.reach('waits for a pause', at < before);
        if (statuses[to] === 'down') trial.reach('lost at a node that is down');
        else arrived.push({ what: 'Data', id, node: nodeName(to), at: Math.max(at, before) });
      }
      assertSameNotes(puppets.notes, arrived);
    }
    assert.equal(world.counters.sent, sent);
    assert.equal(world.counters.dropped, dropped);
  },
);

const MESSAGES = 400;
/** The minimum time before TCP sends a lost segment again. */
const REPEAT_US = 200_000;

/** Within five standard deviations, so exactly for a probability of 0 or 1. */
function assertRate(count: number, tries: number, ppm: number): void {
  const chance = ppm / MILLION;
  const margin = 5 * Math.sqrt(tries * chance * (1 - chance));
  assert.ok(Math.abs(count - tries * chance) <= margin, `${count} of ${tries} at ${ppm} ppm`);
}

property('losses, duplicates and every latency occur at their rates', { runs: 60 }, (trial) => {
  const lossPpm = trial.pick([0, 300_000, 700_000]);
  const duplicatePpm = trial.pick([0, 0, 300_000]);
  const isFault = trial.oneIn(3);
  const isStream = trial.oneIn(3);
  const network = { ...defaultNetwork, latencyUs: 4, ...(!isFault && { lossPpm, duplicatePpm }) };
  const puppets = new Puppets(trial, { network });
  const { notes, world } = puppets;
  if (isFault) puppets.inject({ kind: 'loss', ppm: lossPpm });
  if (isFault) puppets.inject({ kind: 'duplicate', ppm: duplicatePpm });
  const start = world.now;
  puppets.act(0, (effects) => {
    for (const id of range(1, MESSAGES)) {
      effects.send('n2', data(id, isStream ? { key: String(id), up: true } : undefined));
    }
  });
  puppets.wait(MILLION);
  const distinct = new Set(notes.map(({ id }) => id)).size;
  const repeated = notes.filter(({ at }) => at > start + REPEAT_US).length;
  assertRate(MESSAGES - distinct, MESSAGES, isStream ? 0 : lossPpm);
  assertRate(repeated, MESSAGES, isStream ? lossPpm : 0);
  assertRate(notes.length - distinct, distinct, isStream ? 0 : duplicatePpm);
  assert.deepEqual(new Set(notes.map(({ at }) => (at - start) % REPEAT_US)), new Set(range(2, 6)));
});

test.each(['uniform', 'normal'] as const)('a %s latency covers its spread evenly', (shape) => {
  const latencies = everyOutcome((draw) => latencyOf(shape, 20, 200, draw));
  expect(new Set(latencies)).toEqual(new Set(range(16, 24)));
  expect(latencies.reduce((sum, one) => sum + one) / latencies.length).toBe(20);
});

test('an exponential latency halves what is in flight with each median', () => {
  for (const percent of range(1, 99)) {
    const latency = latencyOf('exponential', 1000, 0, (bound) => (bound * percent) / 100);
    expect(Math.abs(100 * (1 - Math.pow(0.5, latency / 1000)) - percent)).toBeLessThan(1.5);
  }
});
