/** Each effect of a node and of a client, also those that no shipped protocol uses. */
import { describe, expect, test, vi } from 'vitest';
import { AssertionError, ModuleError } from '../../sim/engine/assert.ts';
import { EventKind } from '../../sim/engine/index.ts';
import { copierOf } from '../../sim/engine/nodes/copier.ts';
import type { NodeActions } from '../../sim/engine/nodes/effects.ts';
import { crash, kill, pause, resume } from '../../sim/engine/nodes/lifecycle.ts';
import { switchTwin } from '../../sim/engine/nodes/twin.ts';
import type { ClientEffects } from '../../sim/engine/protocol.ts';
import { EndlessError } from '../../sim/engine/steps.ts';
import { workOf } from '../../sim/engine/work.ts';
import { range } from '../models/property.ts';
import { data, type Puppets } from '../models/puppets.ts';
import { CLIENT, oneClient, pendingIn, place, stage, type Placed } from './stage.ts';

const TWO_HOURS_MS = 7_200_000;
const effectsOf = ({ world }: Puppets) => (world.nodeActions as NodeActions).of(world.own(0));

function throwing(error: unknown): () => never {
  return () => {
    throw error;
  };
}

describe('a node', () => {
  test('knows its run, and adds to its work', () => {
    const puppets = stage({ seed: 'a', startup: () => false });
    for (const kind of ['kill', 'restart'] as const) puppets.inject({ kind, nodes: ['n1'] });
    const effects = effectsOf(puppets);
    expect(effects).toMatchObject({ runSeed: 'a', isStarting: true, incarnation: 1, version: 0 });
    effects.addWork(10);
    effects.addWork(20);
    expect(workOf(puppets.world)).toBe(32);
  });

  test('may set a timer of up to two hours, and send only to a node that exists', () => {
    const effects = effectsOf(stage());
    const set = (least: number, most: number) => () => effects.setTimer('alarm', least, most);
    expect(set(1, TWO_HOURS_MS)).not.toThrow();
    expect(set(TWO_HOURS_MS + 1, TWO_HOURS_MS + 1)).toThrow(EndlessError);
    expect(set(9, TWO_HOURS_MS + 1)).toThrow(/^timer alarm: .* found 7200001 ms: lower/);
    for (const most of [1, NaN, Infinity]) {
      expect(set(2, most)).toThrow(`minimum first; found 2 to ${most} ms`);
    }
    expect(() => effects.send('n4', data(1))).toThrow('no node n4; the nodes are n1 to n3');
  });

  test('signs only its payload, and only in its own name', () => {
    const puppets = stage();
    const effects = effectsOf(puppets);
    const signature = effects.sign('a');
    for (const verify of [effects.verify.bind(effects), puppets.world.isSigned.bind(null)]) {
      expect(verify(signature, 'a')).toBe(true);
      expect(verify(signature, 'b')).toBe(false);
      expect(verify({ ...signature, signer: 'n2' }, 'a')).toBe(false);
    }
  });

  test('a signature tells small fractions apart', () => {
    const effects = effectsOf(stage());
    const signature = effects.sign({ rate: 0.0001 });
    expect(effects.verify(signature, { rate: 0.0001 })).toBe(true);
    expect(effects.verify(signature, { rate: 0.0004 })).toBe(false);
  });

  test.each(['kill', 'fail'] as const)('strikes at a failpoint after its syncs: %s', (effect) => {
    const puppets = stage({ disk: { syncUs: 100 } });
    const { world } = puppets;
    const { disk } = world.own(0);
    const onLog = vi.fn();
    world.observer = { afterEvent() {}, onLog };
    world.now = 1000;
    disk.faults.slowUs = 10;
    const point = { id: 'a', before: 'write', file: '*', effect, stallMs: 0, left: 2 } as const;
    disk.failpoints = [
      { point: { ...point, id: 'expired' }, untilUs: 999, strike: { kind: 'other' } },
      { point, untilUs: 1000, strike: { kind: effect } },
    ];
    const effects = effectsOf(puppets);
    effects.madeFileCalls(new Map(), [{ ...point, left: 1 }]);
    expect(effects.failpoints()).toEqual([{ ...point, left: 1 }]);
    effects.persist();
    effects.madeFileCalls(new Map(), [{ ...point, left: 0, hit: '/log' }]);
    expect(effects.failpoints()).toBeUndefined();
    const failed = { kind: effect, hit: '/log' };
    expect(pendingIn(world)).toMatchObject([{ at: 1110 }, { at: 1221, payload: failed }]);
    const logged = [0, { event: 'machine', context: { failed } }];
    expect(onLog.mock.calls).toEqual(effect === 'fail' ? [logged] : []);
    expect(disk.fileCalls).toMatchObject({ at: 1000, before: { before: null } });
  });
});

describe('a client', () => {
  function operating(): { puppets: Puppets; effects: ClientEffects } {
    const onOperation = vi.fn();
    const puppets = stage({ clients: oneClient({ onOperation }) });
    puppets.wait(1_000_000);
    return { puppets, effects: onOperation.mock.calls[0]?.[2] as ClientEffects };
  }

  test('has a name, a clock, a signature, and timers within their range', () => {
    const { puppets, effects } = operating();
    const { timers } = puppets.world.ownClient(0);
    expect([effects.self, effects.now()]).toEqual(['c1', 1000]);
    expect(puppets.world.isSigned(effects.sign('a'), 'a')).toBe(true);
    expect(() => effects.send('n4', {} as never)).toThrow('there is no node n4');
    for (const i of range(1, 30)) effects.setTimer(`retry ${i}`, 2, 2.002);
    const deadlines = new Set([...timers.values()].map(({ deadline }) => deadline));
    expect(deadlines).toEqual(new Set(range(1_002_000, 1_002_002)));
    effects.cancelTimer('retry 1');
    expect(pendingIn(puppets.world).filter((one) => puppets.world.isArmed(one))).toHaveLength(29);
  });

  test.each([
    ['fail', 0, 'fail'],
    ['fail', 1, 'info'],
    ['ok', 1, 'ok'],
  ])('that believes %s after %i duplicates reports %s', (type, repeated, reported) => {
    const { puppets, effects } = operating();
    const onOutcome = vi.fn();
    puppets.world.observer = { afterEvent() {}, onOutcome };
    puppets.world.ownClient(0).repeated = repeated;
    const complete = () => effects.complete({ type, error: 'busy' } as never);
    complete();
    expect(onOutcome.mock.calls).toEqual([[0, 1, { type: reported, error: 'busy' }]]);
    expect(complete).toThrow('only an open operation can end');
  });

  test.each([
    [undefined, [1000, 2000]],
    [{ fromUs: 5_000_000, spreadUs: 0 }, [1000, 2000, 5000, 6000]],
  ])('keeps the bound on requests, except for final reads: %j', (finalReads, expected) => {
    const times: number[] = [];
    const onOperation = (_state: unknown, _request: unknown, effects: ClientEffects): void => {
      times.push(effects.now());
      effects.complete({ type: 'ok', value: null });
    };
    const clients = oneClient({ onOperation }, { finalReads });
    const puppets = stage({ clients, bounds: { requests: 2 } });
    puppets.wait(6_000_000);
    expect(times).toEqual(expected);
    expect(puppets.world.usage).toMatchObject({ requests: 2, refusedBy: [] });
    expect(puppets.world.schedule.size).toBe(finalReads ? 1 : 0);
  });
});

describe('an exception', () => {
  test.each<[string, string, string, Placed]>([
    ['n2', 'Other', 'no handler for Other', { payload: { type: 'Other' } }],
    ['n2', 'Data', 'a handler must not be async or return a promise', {}],
    ['n2', 'a request', 'text', { kind: EventKind.request, payload: { command: {} } }],
    ['a client', 'an event', 'text', { kind: EventKind.invoke, actor: CLIENT, payload: null }],
    ['a client', 'an event', 'text', { kind: EventKind.response, actor: CLIENT, payload: {} }],
    ['a node', 'stop', 'text', { kind: EventKind.fault, actor: -1, payload: { kind: 'stop' } }],
  ])('of %s on %s is a violation', (who, what, text, event) => {
    const fail = throwing('text');
    const clients = oneClient({ onOperation: fail, onResponse: fail });
    const handlers = { onRequest: fail, onMessage: { Data: (): unknown => Promise.resolve() } };
    const { world } = stage({ clients, performFault: fail }, handlers);
    expect(world.perform(place(world, event))).toMatchObject({
      invariant: 'protocol/handlers-do-not-throw',
      message: `${who} threw on ${what}: ${text}`,
      key: `${what}: ${text}`,
      facts: [],
    });
    expect(() => world.perform(place(world))).toThrow('a run ends at its first violation');
  });

  test.each([
    [new AssertionError('a'), null, 'thrown'],
    [new AssertionError('a'), 0, 'a violation'],
    [new AssertionError('a'), 1, 'ignored'],
    [new ModuleError('a', 'observe', ''), null, 'thrown'],
    [new ModuleError('a', 'start', ''), null, 'a violation'],
    [new EndlessError('a'), 1, 'thrown'],
  ])('%s at node 1, with the Byzantine node %s, is %s', (error, liar, outcome) => {
    const { world } = stage({}, { onMessage: { Data: throwing(error) } });
    if (liar !== null) world.adversary = { isByzantine: (node: number) => node === liar } as never;
    const perform = () => world.perform(place(world));
    if (outcome === 'thrown') expect(perform).toThrow(error);
    else expect(perform() === null).toBe(outcome === 'ignored');
    expect(world.correctNodes).toHaveLength(liar === null ? 3 : 2);
  });
});

test('the world refuses what cannot happen', () => {
  const puppets = stage();
  const { world } = puppets;
  const past = place(world);
  world.perform(past);
  effectsOf(puppets).setTimer('alarm', 1, 1);
  effectsOf(puppets).cancelTimer('alarm');
  expect(() => world.perform(past)).toThrow('only a pending event can happen');
  expect(() => pendingIn(world).map((one) => world.perform(one))).toThrow('only an armed timer');
  expect(() => world.start(0)).toThrow('only a node that is down can start');
  expect(() => effectsOf(puppets).synced()).toThrow('a sync covers at least one write');
});

test('a crash removes every timer of its node', () => {
  const puppets = stage();
  for (const key of ['a', 'b']) effectsOf(puppets).setTimer('alarm', 1, 1, key);
  puppets.inject({ kind: 'crash', nodes: ['n1'] });
  expect(pendingIn(puppets.world)).toEqual([]);
});

test('a change of status says whether it has happened', () => {
  const { world } = stage();
  const changes = [resume, pause, pause, switchTwin, resume, kill, kill, crash, pause];
  const done = changes.filter((change) => change(world, 0));
  expect(done).toEqual([pause, resume, kill]);
  expect(crash(world, 1)).toBe(true);
});

test('a node that notices a pause gets a timer after it', () => {
  const { world } = stage({}, { noticesPause: () => true } as object);
  pause(world, 0);
  resume(world, 0);
  expect(pendingIn(world)).toMatchObject([{ name: 'resumed', key: '', at: 0 }]);
  const [violation] = pendingIn(world).map((event) => world.perform(event));
  expect(violation?.message).toBe('n1 threw on resumed: no handler for the timer resumed');
});

test('a twin has its own armed timers, and does not take over during a write', () => {
  const puppets = stage({ disk: { syncUs: 1 } });
  const { world } = puppets;
  const effects = effectsOf(puppets);
  for (const ms of [1, 2, 9]) effects.setTimer('alarm', ms, ms, `${ms}`);
  effects.cancelTimer('alarm', '2');
  expect(switchTwin(world, 0)).toBe(true);
  effects.persist();
  expect(switchTwin(world, 0)).toBe(false);
  puppets.wait(5000);
  switchTwin(world, 0);
  expect(pendingIn(world).map(({ at }) => at)).toEqual([5000, 9000]);
});

test('durable fields are copied also where code may not be compiled', ({ onTestFinished }) => {
  onTestFinished(() => void vi.unstubAllGlobals());
  const refuse = (error: Error) =>
    vi.stubGlobal('Function', new Proxy(Function, { construct: throwing(error) }));
  refuse(new EvalError('forbidden'));
  expect(copierOf(['uncompiled'])({ uncompiled: [1], b: 2 }, null)).toEqual({ uncompiled: [1] });
  refuse(new Error('other'));
  expect(() => copierOf(['refused'])).toThrow('other');
});
