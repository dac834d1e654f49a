/** Faults that overlap at one node keep their own effects and ends. */
import { describe, expect, test } from 'vitest';
import type { NodeRuntime, World } from '../../sim/engine/index.ts';
import { latestFaultText, type Fault, type TimelineEntry } from '../../sim/faults/index.ts';
import { runText } from '../helpers/scenario-run.ts';
import { echoWorld, runUntil } from '../helpers/worlds/echo.ts';

const nodes = ['n1'];
const n1 = (world: World) => world.nodes[0] as NodeRuntime;

function at(ms: number, fault: Fault, forMs?: number): TimelineEntry {
  return { trigger: { type: 'at', us: 1000 * ms }, fault, ...(forMs && { forUs: 1000 * forMs }) };
}

/** What `read` gives at 50, 150, 250, 350, 450 and 550 ms. */
function course<T>(read: (world: World) => T, ...timeline: TimelineEntry[]): T[] {
  const { world } = echoWorld({ nodes: 3, timeline });
  return [50, 150, 250, 350, 450, 550].map((ms) => {
    runUntil(world, ms);
    return read(world);
  });
}

const hasRule = ({ network }: World) => network.inForce.length > 0;
const isDown = (world: World) => n1(world).status === 'down';

describe.each<[string, Fault, (world: World) => boolean]>([
  ['isolate', { kind: 'isolate', nodes }, hasRule],
  ['loss', { kind: 'loss', ppm: 500_000, between: nodes }, hasRule],
  ['stall', { kind: 'stall', nodes }, hasRule],
  ['dns', { kind: 'dns', nodes }, hasRule],
  ['error-reply', { kind: 'error-reply', nodes }, hasRule],
  ['pause', { kind: 'pause', nodes }, (world) => n1(world).status === 'paused'],
  ['crash', { kind: 'crash', nodes }, isDown],
  ['kill', { kind: 'kill', nodes }, isDown],
  ['stop', { kind: 'stop', nodes, graceUs: 1000 }, isDown],
  ['wipe', { kind: 'wipe', nodes }, isDown],
  ['corrupt', { kind: 'corrupt', nodes }, isDown],
  ['a full disk', { kind: 'disk', nodes, problem: 'full' }, (world) => n1(world).disk.faults.full],
  [
    'a slow disk',
    { kind: 'disk', nodes, problem: 'slow', byUs: 1000 },
    (world) => n1(world).disk.faults.slowUs > 0,
  ],
  ['drift', { kind: 'clock-drift', nodes, ppm: 1000 }, (world) => n1(world).clock.driftPpm !== 0],
])('%s, twice', (_, fault, isOn) => {
  const shape = (...timeline: TimelineEntry[]) =>
    course(isOn, ...timeline)
      .map(Number)
      .join('');

  test('lasts until the later end', () => {
    expect(shape(at(100, fault, 200), at(200, fault, 300))).toBe('011110');
    expect(shape(at(100, fault, 400), at(200, fault, 100))).toBe('011110');
  });

  test('stays if one of them has no end', () => {
    expect(shape(at(100, fault), at(200, fault, 100))).toBe('011111');
    expect(shape(at(100, fault, 200), at(200, fault))).toBe('011111');
  });

  test('is not ended or prolonged by one that a heal has ended', () => {
    const heal = at(200, { kind: 'heal', what: 'all' });
    expect(shape(at(100, fault, 300), heal, at(300, fault, 200))).toBe('010110');
    expect(shape(at(100, fault, 400), heal, at(300, fault, 100))).toBe('010100');
    expect(shape(at(100, fault), heal, at(300, fault, 100))).toBe('010100');
  });
});

test('a written restart ends every crash, and a kill lasts beyond a crash', () => {
  const crash: Fault = { kind: 'crash', nodes };
  const restart = at(300, { kind: 'restart', nodes });
  expect(course(isDown, at(100, crash, 400), at(200, crash), restart).map(Number)).toEqual([
    0, 1, 1, 0, 0, 0,
  ]);
  expect(
    course(isDown, at(100, crash, 200), at(200, { kind: 'kill', nodes }, 200)).map(Number),
  ).toEqual([0, 1, 1, 1, 0, 0]);
});

test('the slowest disk fault counts, and a new one without an end replaces the last', () => {
  const slowBy = (ms: number): Fault => ({ kind: 'disk', nodes, problem: 'slow', byUs: 1000 * ms });
  const delay = (world: World) => n1(world).disk.faults.slowUs / 1000;
  expect(course(delay, at(100, slowBy(30), 400), at(200, slowBy(1), 100))).toEqual([
    0, 30, 30, 30, 30, 0,
  ]);
  expect(course(delay, at(100, slowBy(1), 400), at(200, slowBy(30), 100))).toEqual([
    0, 1, 30, 1, 1, 0,
  ]);
  expect(course(delay, at(100, slowBy(30)), at(200, slowBy(1)))).toEqual([0, 30, 1, 1, 1, 1]);
});

const jump = (ms: number): Fault => ({ kind: 'clock-step', nodes, byUs: 1000 * ms });
const drift = (ppm: number): Fault => ({ kind: 'clock-drift', nodes, ppm });
const errorMs = (world: World) => Math.round((n1(world).clock.read(world.now) - world.now) / 1000);

test('jumps add up, and each end undoes its own', () => {
  expect(course(errorMs, at(100, jump(5000), 400), at(200, jump(10), 100))).toEqual([
    0, 5000, 5010, 5000, 5000, 0,
  ]);
  expect(course(errorMs, at(0, jump(-7)), at(200, jump(10), 100))).toEqual([-7, -7, 3, -7, -7, -7]);
  const drifting = [at(0, drift(100_000))];
  expect(course(errorMs, ...drifting, at(100, jump(900), 100)).slice(2)).toEqual(
    course(errorMs, ...drifting).slice(2),
  );
});

test('the latest drift sets the rate, and the earlier one returns', () => {
  const rate = (world: World) => n1(world).clock.driftPpm;
  expect(course(rate, at(100, drift(5), 400), at(200, drift(-9), 100))).toEqual([
    0, 5, -9, 5, 5, 0,
  ]);
  expect(course(rate, at(100, drift(5), 400), at(200, drift(0)))).toEqual([0, 5, 0, 0, 0, 0]);
});

test('a fork keeps the ends apart', () => {
  const pause: Fault = { kind: 'pause', nodes };
  const { world } = echoWorld({ timeline: [at(100, pause, 200), at(200, pause, 300)] });
  runUntil(world, 250);
  const fork = world.fork();
  runUntil(fork, 450);
  expect(n1(fork).status).toBe('paused');
});

function raft(more: string, look?: (world: World) => void): World {
  return runText(`protocol: raft\ncluster_config: { nodes: 3 }\n${more}`, '1', look);
}

function storyOf(more: string): string[] {
  const texts: (string | null)[] = [];
  raft(`duration: 1s\n${more}`, (world) => {
    if (world.struck?.event === world.eventIndex)
      texts.push(latestFaultText(world, world.struck.done));
  });
  return texts.filter((text) => text !== null);
}

test('a story tells no recovery while another fault lasts', () => {
  const twice = (long: string, short: string) =>
    storyOf(`faults: [{ at: 10ms, for: 90ms, ${long} }, { at: 20ms, for: 10ms, ${short} }]`).slice(
      2,
    );
  expect(twice('isolate: n1', 'isolate: n1')).toEqual(['the network heals']);
  expect(
    storyOf('faults: [{ at: 1ms, for: 5ms, crash: n1 }, { at: 2ms, for: 9ms, kill: n1 }]'),
  ).toEqual(['n1 crashes', 'n1 stays down for longer', 'n1 restarts']);
  expect(twice('loss: 0.1', 'delay: 5ms')).toEqual([
    'the delay fault ends, and other link faults go on',
    'the link faults end',
  ]);
  expect(
    twice('disk: { nodes: n1, problem: full }', 'disk: { nodes: n1, problem: failing }'),
  ).toEqual(['one disk fault of n1 ends; still in force: full', 'the disk is healthy again']);
  expect(twice('clock-step: { nodes: n1, by: 1s }', 'clock-step: { nodes: n1, by: 10ms }')).toEqual(
    ['the clock jump of 10 ms at n1 is undone', 'the clock of n1 jumps back to the correct time'],
  );
});

test('the end of random faults also heals those of a timeline, and says so', () => {
  const random = 'network_assumptions: { partition_probability: 0.0001 }';
  expect(storyOf(`${random}\nfaults: [{ at: 10ms, crash: n1 }]`)).toEqual([
    'n1 crashes',
    'fault injection stops: n1 runs again',
  ]);
});

test('a slow sync ends with its fault, but Raft must then recover', () => {
  const disk = 'disk: { nodes: [n1, n2, n3], problem: slow, by: 5s }';
  const test = `workload: { clients: 1 }\nduration: 6s\nfaults: [{ at: 1s, for: 1s, ${disk} }]\n`;
  expect(raft(test).violation).toBeNull();
});
