/** When a run ends, which monitors it calls, and which of their findings is its violation. */
import { describe, expect, test, vi } from 'vitest';
import { FINAL_CHECK } from '../../sim/engine/bounds.ts';
import { endingIn } from '../../sim/engine/check-invariants.ts';
import { EventKind, isEventual, run, runPrefix, timed } from '../../sim/engine/index.ts';
import type { Finding, Invariant, Monitor, Violation } from '../../sim/engine/index.ts';
import type { WorldConfig } from '../../sim/engine/index.ts';
import { accepts } from '../../sim/engine/known.ts';
import type { Limits } from '../../sim/engine/run.ts';
import { CLIENT, oneClient, place, stage } from './stage.ts';

const finding: Finding = { message: 'wrong', facts: [] };

function invariant(id: string, hooks: Partial<Monitor> = {}): Invariant {
  const monitor: Monitor = { afterEvent: () => null, fork: () => monitor, ...hooks };
  return { id, kind: 'always', title: id, source: 'a test', create: () => monitor };
}

/** Violated from the first event on. */
function violated(id: string, more: Partial<Finding> = {}): Invariant {
  return invariant(id, {
    afterEvent: ({ eventIndex }) => (eventIndex < 0 ? null : { ...finding, ...more }),
  });
}

function afterMessage(config: Partial<WorldConfig>) {
  const { world } = stage(config);
  world.perform(place(world, { at: 50 }));
  return world;
}

describe.each(['timed', 'untimed'] as const)('a run in %s order', (order) => {
  test.each<[string, Partial<Limits>, number, number]>([
    ['quiet', {}, 3, 30],
    ['quiet', { untilUs: 99 }, 3, order === 'timed' ? 99 : 30],
    ['time', { untilUs: 20 }, 2, 20],
    ['time', { untilUs: 29, interrupted: () => false }, 2, 29],
    ['events', { untilUs: 99, maxEvents: 2 }, 2, 20],
    ['interrupted', { interrupted: () => true }, 0, 0],
  ])('ends as %s with %j', (reason, limits, events, virtualUs) => {
    const atEnd = vi.fn(() => null);
    const strategy = { ...timed, order, begin: vi.fn(), end: vi.fn() };
    const world = stage({ seed: 's', invariants: [invariant('a', { atEnd })] }).world.fork(
      strategy,
    );
    world.perform(place(world));
    for (const at of [10, 20, 30]) world.scheduleFault(at, { kind: 'heal', what: 'all' });
    const result = run(world, { untilUs: Infinity, maxEvents: 9, ...limits });
    expect(result).toEqual({ reason, events, virtualUs, violation: null });
    expect(atEnd).toHaveBeenCalledTimes(reason === 'quiet' || reason === 'time' ? 1 : 0);
    expect(strategy.begin).toHaveBeenCalledWith({ nodes: 3, clients: 0, seed: 's' });
    expect(strategy.end).toHaveBeenCalledWith({ events, violation: null });
  });

  test('does nothing after a violation', () => {
    const world = afterMessage({ invariants: [violated('a')] }).fork({ ...timed, order });
    place(world);
    expect(runPrefix(world, [() => 'impossible'])).toBeNull();
    const result = run(world, { untilUs: 99, maxEvents: 9 });
    expect(result).toMatchObject({ reason: 'violation', events: 0, virtualUs: 50 });
  });
});

test('a run ends when its programs have done the allowed work', () => {
  const puppets = stage();
  const { world } = puppets;
  puppets.act(0, (effects) => effects.addWork?.(10));
  for (const at of [1, 2, 3]) place(world, { kind: EventKind.request, at });
  const result = run(world, { untilUs: 99, maxEvents: 9, maxProgramWork: 20 });
  expect(result).toMatchObject({ reason: 'events', events: 2 });
});

test.each([170, 171])('the end is checked only if no event is due by then: %i', (at) => {
  const invariants = [invariant('a'), invariant('b', { atEnd: () => finding })];
  const world = afterMessage({
    invariants,
    startup: ({ now }) => now > 0,
    lastsUs: 100,
    quietUs: 20,
  });
  place(world, { at });
  expect(endingIn(world)).toEqual(['b']);
  const violation = expect.objectContaining({ invariant: 'b', node: null }) as unknown;
  expect(world.finish(true)).toEqual(at > 170 ? violation : null);
});

describe('a violation', () => {
  test('is the first finding, as the invariants have reviewed it', () => {
    const review = (_: unknown, found: Violation) => ({ ...found, message: 'reviewed' });
    const reviewer = { ...violated('b'), review };
    const first = violated('a', { others: [{ ...finding, invariant: 'c' }] });
    const { violation } = afterMessage({ invariants: [first, reviewer] });
    expect(violation).toMatchObject({ invariant: 'a', message: 'reviewed', node: 'n2', at: 50 });
  });

  test.each([
    [-1, 20, { event: -1, at: 20, node: null }],
    [-1, 70, { event: -1, at: 50, node: null }],
    [0, 20, { event: 0, at: 50, node: 'n2' }],
  ])('that happened in event %i at %i has the place %j', (event, at, expected) => {
    const invariants = [violated('a', { happened: { event, at } })];
    expect(afterMessage({ invariants }).violation).toMatchObject(expected);
  });

  test.each([
    ['resume', 'pause', ['n3'], 'n3'],
    ['resume', 'crash', ['n3'], 'n3'],
    ['pause', 'crash', ['n3'], 'n3'],
    ['crash', 'restart', ['n3'], 'n3'],
    ['resume', 'crash', ['n2', 'n3'], null],
    ['resume', 'isolate', ['n3'], null],
  ])('after %s and %s of %j names %s', (first, kind, nodes, node) => {
    const late = invariant('a', { afterEvent: ({ now }) => (now > 0 ? finding : null) });
    const { world } = stage({ invariants: [late] });
    world.perform(world.scheduleFault(0, { kind: first, nodes }));
    expect(world.perform(world.scheduleFault(1, { kind, nodes }))).toMatchObject({ node });
  });

  test.each(['afterEvent', 'afterClient', 'atStop'])('of no node names none: %s', (hook) => {
    const invariants = [invariant('a'), invariant('b', { [hook]: () => finding })];
    const { world } = stage({ invariants, clients: oneClient() });
    if (hook === 'afterClient')
      world.perform(place(world, { kind: EventKind.invoke, actor: CLIENT }));
    expect(world.finish()).toMatchObject({ invariant: 'b', node: null });
  });

  test.each([
    [0, 'always', null],
    [-1, 'always', 'a'],
    [-1, 'eventually', null],
  ] as const)('with a last epoch of %i and the kind %s ignores %s', (epochs, kind, ignored) => {
    const hook = vi.fn(() => null);
    const hooks = { afterEvent: hook, afterClient: hook, atStop: () => finding };
    const later: Invariant = { ...invariant('b', hooks), kind: 'eventually' };
    const invariants = [{ ...violated('a'), kind }, later];
    const { world } = stage({ invariants, bounds: { epochs }, clients: oneClient() });
    hook.mockClear();
    for (const at of [1, 2]) place(world, { at });
    const { violation } = run(world, { untilUs: Infinity, maxEvents: 9 });
    expect(violation?.invariant).toBe(ignored === null ? 'a' : undefined);
    expect(world.usage.ignored).toBe(ignored);
    expect(hook).not.toHaveBeenCalled();
  });
});

describe('a known failure', () => {
  const known = ['other', 'a', 'b'].map((id) => ({ invariant: id, key: 'wrong' }));

  test('ends the run, and its monitor is not called again', () => {
    const more = () => ({ ...finding, message: 'a consequence' });
    const spent = invariant('b', {
      afterEvent: (_, node) => (node ? more() : finding),
      atStop: more,
    });
    const { world } = stage({
      known,
      invariants: [invariant('a', { atStop: () => finding }), spent],
    });
    expect(world.finish()).toMatchObject({ invariant: 'b', isKnown: true });
    expect(world.known).toEqual({ entries: [2, 1], ending: 2, isEarly: true, spent: ['b', 'a'] });
  });

  test('gives way to a new one of the same event, but not to a check of the end', () => {
    const outcomeOf = (...invariants: Invariant[]) =>
      afterMessage({ known, invariants }).finish()?.invariant;
    expect(outcomeOf(violated('a'), violated('c'))).toBe('c');
    const both = violated('a', { others: [{ ...finding, invariant: 'c' }] });
    expect(outcomeOf(both, invariant('c', {}))).toBe('c');
    expect(outcomeOf(violated('a'), invariant('c', { atStop: () => finding }))).toBe('c');
    expect(outcomeOf(violated('a'), invariant('c', { atEnd: () => finding }))).toBe('a');
  });

  test('is only noted with `continue`, or while `finally` has still to run', () => {
    const noted = { entries: [1], ending: null, isEarly: false, spent: [] };
    const continuing = known.map((entry) => ({ ...entry, continue: true }));
    const atEnd = invariant('a', { atEnd: () => finding });
    const invariants = [atEnd, invariant(FINAL_CHECK, { judged: false })];
    for (const config of [
      { known: continuing, invariants: [violated('a')] },
      { known, invariants },
    ]) {
      const world = afterMessage(config);
      expect([world.finish(), world.known]).toEqual([null, noted]);
    }
    expect(afterMessage({ invariants }).finish()?.invariant).toBe('a');
    expect(afterMessage({ known, invariants: [atEnd] }).finish()?.isKnown).toBe(true);
  });

  test('needs all that its entry states', () => {
    const crash = { ...finding, key: 'f(x) for secret', stack: 'at main' };
    const isAccepted = (entry: object) => accepts({ invariant: 'a', ...entry }, 'a', crash, 'db');
    const maskSecrets = (text: string): string => text.replace('secret', '***');
    const fitting = [
      { key: 'f(x) for ***', maskSecrets },
      { message: 'ron' },
      { message: 'main', program: 'db' },
    ];
    const keys = [{ key: 'f(x)' }, { key: 'f(x) for ***' }, { key: 'f(x) ***', maskSecrets }];
    const others = [{ invariant: 'b' }, { program: 'web' }, { key: crash.key, message: 'no' }];
    expect([...fitting, ...keys, ...others].filter(isAccepted)).toEqual(fitting);
  });
});

test('invariants that are checked together share one monitor for each set of nodes', () => {
  const together: NonNullable<Invariant['together']> = (world, group) =>
    invariant('', { unjudged: group.map(({ id }) => id) }).create(world);
  const grouped = ['a', 'b', 'c'].map((id) => ({
    ...invariant(id),
    together,
    ...(id === 'b' && { correctOnly: true }),
  }));
  const { world } = stage({ invariants: [...grouped, invariant('d')] });
  expect(world.watchers.map(({ id }) => id)).toEqual(['a', 'b', 'd']);
  expect(world.unjudged).toEqual(['a', 'c', 'b']);
});

test('the kind says whether an invariant is eventual, and otherwise the id does', () => {
  const ids = ['raft/liveness', 'liveness/progress', 'a/liveness/b'];
  expect(ids.map((id) => isEventual({ id }))).toEqual([true, true, false]);
  expect(ids.some((id) => isEventual({ id, kind: 'always' }))).toBe(false);
  expect(ids.every((id) => isEventual({ id, kind: 'eventually' }))).toBe(true);
});
