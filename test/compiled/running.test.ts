/** Running WebAssembly modules: traps, forks and disks. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { CoreState } from '../../sim/compiled/process.ts';
import { runPrefix, timed, World } from '../../sim/engine/index.ts';
import { subject, type SubjectInput } from '../../sim/load/run/index.ts';
import { ask, backup, probe, probeWorld } from './modules.ts';
import { slow } from '../helpers/slow.ts';

const stateOf = (world: World) => world.nodes[0]?.state as CoreState;

/** The lines that nodes print from now on. */
function listen(world: World): unknown[] {
  const lines: unknown[] = [];
  world.observer = { afterEvent() {}, onLog: (_, { context }) => lines.push(context?.['text']) };
  return lines;
}

function play(schedule: SubjectInput['schedule'], seed = '1') {
  const prepared = subject({ ...probe, schedule }).prepare(seed);
  const world = new World(prepared.world, timed);
  const printed = listen(world);
  return { failure: runPrefix(world, prepared.prefix), world, printed };
}

test.each([
  ['abort', 'the [1mbooks are wrong, in give_up'],
  ['spin', 'it does not return within max_steps loops and calls, in schism_request'],
  ['flood', 'it does not return'],
  ['recurse', 'stack overflow'],
  ['store', 'memory access out of bounds, in schism_request'],
  ['send', '16 bytes at address 4294967288 are outside its memory'],
  ['input', '4 bytes at address 1048576 are outside its memory'],
  ['hoard', 'full'],
  ['stranger', 'there is no node 9: they are 1 to 2'],
  ['kind', 'its declaration of "messages" has no number 5'],
  ['timer', 'timer timeout: expected at most 2 hours'],
  ['answer', 'its answer is not JSON: {oops'],
  ['option', 'it declares no option "constructor"'],
  ['file', 'it calls fd_sync of WASI'],
])('a wrong %s is a violation, and harms no other world: %s', (type, words) => {
  const world = probeWorld({ options: { max_steps: 1_000_000 } });
  expect(ask(world.fork(), type).violation).toMatchObject({
    invariant: 'core/does-not-trap',
    message: expect.stringContaining(`n1 failed: ${words}`),
  });
  expect(ask(world, 'put').violation).toBeNull();
});

test('a trap at the start is a violation before the first event', () => {
  const { violation } = probeWorld({ options: { fails: true } });
  expect(violation).toMatchObject({ invariant: 'core/does-not-trap', event: -1 });
});

test('if traps are not checked, the node goes down at its next event', () => {
  const world = ask(ask(probeWorld({ skip: ['core/does-not-trap'] }), 'abort'), 'put');
  expect([world.violation, world.nodes[0]?.status]).toEqual([null, 'down']);
});

test('memory that grows beyond its option is reported, and is gone in the next world', () => {
  expect(ask(probeWorld(), 'leak').violation?.message).toContain('from 128 to 19328 KB');
  const roomy = ask(probeWorld({ options: { max_growth_mb: 20 } }), 'leak');
  expect(ask(roomy, 'store').violation).toBeNull();
  expect(ask(probeWorld(), 'store').violation?.message).toContain('out of bounds');
});

test('two nodes that claim one epoch are a violation', () => {
  const { world } = play(['request n1 lead', 'request n1 lead', 'request n2 lead']);
  expect(world.violation?.message).toBe('n1 and n2 both lead epoch 7');
});

test('forks that share one instance each have the memory of a run without forks', () => {
  const { config } = probeWorld();
  const memoryOf = (world: World) => {
    const { epoch, process } = stateOf(ask(world, 'sum'));
    return [epoch, process.bytes, process.hash(0), process.hash(1)];
  };
  const moves = fc.array(fc.tuple(fc.nat(), fc.nat(6)), { minLength: 10, maxLength: 20 });
  const property = fc.property(fc.nat(), moves, (seed, all) => {
    const fresh = () => new World({ ...config, seed: String(seed) }, timed);
    const scribble = (world: World, times: number): World =>
      times === 0 ? world : scribble(ask(world, 'scribble'), times - 1);
    const lines = [{ world: fresh(), count: 0 }];
    for (const [pick, times] of all) {
      const line = lines[pick % lines.length] as (typeof lines)[0];
      if (times < 3) lines.push({ ...line, world: line.world.fork() });
      scribble(line.world, times);
      line.count += times;
    }
    for (const { world, count } of lines) {
      expect(memoryOf(world)).toEqual(memoryOf(scribble(fresh(), count)));
    }
  });
  fc.assert(property, { seed: 1, numRuns: 30 });
});

test('a fork of 19 MB copies only the pages that its event writes', () => {
  const world = ask(probeWorld({ options: { max_growth_mb: 20 } }), 'leak');
  const before = stateOf(world).process.save().pages;
  const after = stateOf(ask(world.fork(), 'store')).process.save().pages;
  const copied = after.flatMap((page, i) => (page === before[i] ? [] : [i]));
  expect(copied).toContain(256);
  expect(copied.length).toBeLessThanOrEqual(3);
});

test('a digest makes states equal whose memories differ', () => {
  const isChanged = (world: World) =>
    stateOf(world).process.hash(0) !== stateOf(ask(world, 'get')).process.hash(0);
  expect([isChanged(probeWorld()), isChanged(probeWorld(backup))]).toEqual([true, false]);
});

const write = (value: number, type = 'write') => `request n1 ${type} value=${value}`;
const synced = [write(1), 'deliver n1 disk'];
const reboot = ['crash n1', 'restart n1'];

test.each([
  ['a crash keeps what was synced', [write(2), ...reboot], '1;'],
  ['a kill keeps what was written', [write(2), 'kill n1', 'restart n1'], '1;2;'],
  ['a record can replace all', [write(2, 'replace'), 'deliver n1 disk', ...reboot], '2;'],
  ['a replacement that is lost replaces nothing', [write(2, 'replace'), ...reboot], '1;'],
])('%s', (_, steps, records) => {
  expect(play([...synced, ...steps])).toMatchObject({ failure: null, printed: [records] });
});

slow('a torn write leaves the beginning of its record, and corruption changes one', () => {
  const outcomes = (problem: 'torn-write' | 'corrupt-entry') => {
    const steps = [...synced, write(23), { disk: { nodes: 'n1', problem } }, ...reboot];
    return new Set(['1', '2', '3', '4', '5', '6'].flatMap((seed) => play(steps, seed).printed));
  };
  expect(outcomes('torn-write')).toEqual(new Set(['1;;', '1;2;', '1;23;']));
  expect(outcomes('corrupt-entry').size).toBeGreaterThan(1);
  expect(outcomes('corrupt-entry')).not.toContain('1;');
});

test('on an ordered link a message that is overtaken is lost', () => {
  const second = 'deliver n2<-n1 Number 0x02000000';
  const sent = ['request n1 put x 1', 'deliver n1 disk', 'deliver n1 disk'];
  const { failure, world } = play([...sent, second, 'deliver n2<-n1 Number 0x01000000']);
  expect([failure?.step, world.violation]).toEqual([4, null]);
});

test('schism_field finds a field regardless of its content and of earlier fields', () => {
  const world = probeWorld();
  const printed = listen(world);
  const text = fc.string({ unit: fc.constantFrom('"', '\\', ',', '}', '[', 'é'), maxLength: 6 });
  const json = fc.oneof(text, fc.nat(), fc.tuple(text, fc.record({ value: text })));
  const property = fc.property(json, json, (values, value) => {
    ask(world, 'echo', { values, value });
    expect(printed.pop()).toBe(JSON.stringify(value));
  });
  fc.assert(property, { seed: 1 });
});
