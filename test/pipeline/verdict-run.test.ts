/** The counts and the verdict of a single run, and of a run that Schism could not finish. */
import { expect, test } from 'vitest';
import { countsOf, NotSimulatedError, run, timed, World } from '../../sim/engine/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { tallyRun, undecidedIn } from '../../sim/evidence/index.ts';
import { runsByCheck } from '../../sim/evidence/outcomes.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import {
  runVerdict,
  stopVerdict,
  violatedBy,
  withWrongStep,
} from '../../sim/pipeline/verdict/verdict.ts';
import type { Expectation, Prepared } from '../../sim/scenario/index.ts';
import { RunError } from '../../sim/support/io/index.ts';
import type { ScenarioRun } from '../../sim/trace/index.ts';

function ran(fields: object = {}): { prepared: Prepared; world: World } {
  const scenario = { protocol: 'raft', cluster_config: { nodes: 3 }, duration: '1s', ...fields };
  const prepared = subjectOf(JSON.stringify(scenario), 'test.yaml', catalogue).prepare('1');
  const world = new World(prepared.world, timed);
  run(world, prepared.limits);
  return { prepared, world };
}

const violation = { invariant: 'a', message: 'wrong', facts: [], event: 1, at: 1, node: null };
const expectations = {
  none: { type: 'all', outcome: 'holds' },
  any: { type: 'all', outcome: 'violates' },
  'a and b': { of: new Map(Object.entries({ a: 'violates', b: 'violates', c: 'holds' })) },
} as unknown as Record<'none' | 'any' | 'a and b', Expectation>;

// The invariants are a, b and c. The scenario names c, and c was never evaluated.
// prettier-ignore
test.each([
  ['holds unknown holds', 'time', 'none', '', 'passed', /^$/],
  ['holds unknown unknown', 'time', 'none', 'c', 'inconclusive', /^the run ended before c was/],
  ['unknown unknown unknown', 'time', 'none', 'abc', 'inconclusive', /before c, a.* b were tested/],
  ['holds unknown holds', 'events', 'none', 'b', 'inconclusive', /^after 7 events .* b is still/],
  ['holds holds unknown', 'interrupted', 'none', 'c', 'interrupted', /^$/],
  ['violated unknown unknown', 'violation', 'none', '', 'failed', /^$/],
  ['violated unknown unknown', 'violation', 'any', '', 'passed', /^$/],
  ['violated holds holds', 'violation', 'a and b', 'b', 'inconclusive', /when a was violated; b/],
  ['holds holds holds', 'time', 'any', 'abc', 'failed', /violation/],
  ['holds holds holds', 'events', 'a and b', 'ab', 'inconclusive', /b are still untested/],
  ['holds holds holds', 'interrupted', 'any', 'abc', 'interrupted', /violation/],
] as const)('%s, ended by %s, expecting %s', (outcomes, reason, expected, open, outcome, text) => {
  const { prepared, world } = ran();
  const listed = prepared.world.invariants.slice(0, 1).map((one) => ({ ...one, id: 'a' }));
  const wanted = {
    ...prepared,
    world: { ...prepared.world, invariants: listed },
    expectation: expectations[expected],
    named: new Set(['c']),
  };
  const ended = {
    world: Object.defineProperty(world, 'unjudged', { value: ['c'] }),
    reason,
    events: 7,
    violation: reason === 'violation' ? violation : null,
    verdicts: outcomes.split(' ').map((one, i) => ({ id: 'abc'[i], outcome: one })),
  } as unknown as ScenarioRun;
  const invariants = open.split('');
  expect(undecidedIn(ended, wanted)).toEqual(invariants);
  const verdict = runVerdict(ended, wanted, { trace: null, needs: [] });
  expect(verdict.outcome).toBe(outcome);
  expect(verdict.reasons[0]?.message ?? '').toMatch(text);
  if (outcome === 'inconclusive') {
    expect(verdict.reasons[0]).toMatchObject({ code: 'invariants-untested', data: { invariants } });
  }
});

test('a summary has a trace and a first wrong step only if it is given them', () => {
  const summary = violatedBy(violation, expectations.none);
  expect(summary).toMatchObject({ invariant: 'a', expected: false, trace: null, needs: [] });
  expect(withWrongStep(summary, null)).toEqual(summary);
  const firstWrongStep = { invariant: 'a', event: 1, message: 'wrong' };
  expect(withWrongStep(summary, violation)).toEqual({ ...summary, firstWrongStep });
});

test('a limit of the simulator is inconclusive, and any other error is thrown', () => {
  const limit = new NotSimulatedError('too many', 'limit', { most: 3 });
  const reasons = [{ code: 'limit', message: 'too many', data: { most: 3 } }];
  expect(stopVerdict(limit)).toEqual({ outcome: 'inconclusive', failures: [], reasons });
  expect(stopVerdict(new RunError(limit, 'seed 1', { trace: 't' })).reasons).toEqual([
    { code: 'limit', message: 'too many\ntrace: t', data: { most: 3, trace: 't' } },
  ]);
  expect(() => stopVerdict(new RunError(new Error('bug'), 'seed 1'))).toThrow('bug (seed 1)');
});

test('an entry of the timeline counts only if its own fault has hit a node', () => {
  const faults = [
    { at: '1ms', crash: ['{leader}'] },
    { at: '10ms', pause: ['n1'], for: '10ms' },
    { at: '900ms', pause: ['n2'] },
    { at: '910ms', pause: ['n1'], for: '10ms' },
  ];
  const { prepared, world } = ran({ faults, max_events: 20 });
  const tally = tallyRun(prepared, world);
  expect(countsOf(tally, 'entry')).toEqual({ 1: 1 });
  expect(countsOf(tally, 'missed')).toEqual({ crash: 1 });
  expect(countsOf(tally, 'fault')).toEqual({ pause: 1, resume: 1 });
  expect(tally).toMatchObject({ runs: 1, cut: 1, us: world.now });
});

test('a tally has the outcomes of operations, the bounds, and the known failures', () => {
  const { prepared, world } = ran({ workload: { clients: 1 } });
  const outcomes = () => ({ ok: 3, fail: 2, info: 1 });
  Object.assign(world.clientsConfig?.history ?? {}, { outcomes });
  const counts = (group: Parameters<typeof countsOf>[1]) =>
    countsOf(tallyRun(prepared, world), group);
  const beyond = () => runsByCheck(tallyRun(prepared, world), 'dropped', 'beyond-bounds');
  expect(counts('operation')).toEqual({ ok: 3, failed: 2, unknown: 1 });
  expect({ ...beyond(), ...counts('bound-refused') }).toEqual({});
  world.usage = { ...world.usage, ignored: 'a', refusedBy: ['crashes'] };
  expect([beyond(), counts('bound-refused')]).toEqual([{ a: 1 }, { crashes: 1 }]);
  const marksOf = (isEarly: boolean, isKnown: boolean): string[] => {
    world.known = { entries: [4], ending: 4, isEarly, spent: [] };
    world.violation = { ...violation, ...(isKnown && { isKnown }) };
    return Object.keys(tallyRun(prepared, world)).filter((fact) => /\bknown/.test(fact));
  };
  expect(marksOf(true, true)).toEqual(['known-entry 4', 'known-ending 4', 'ended-by-known']);
  expect([marksOf(true, false), marksOf(false, true)]).toEqual([
    ['known-entry 4'],
    ['known-entry 4'],
  ]);
});

test.each(['byzantine', 'lie', 'amnesia', 'twin', 'heal'])('whether %s counts as a lie', (kind) => {
  const { prepared, world } = ran();
  const action = { kind, nodes: ['n1'] };
  world.struck = { action, done: action, before: null };
  expect(tallyRun(prepared, world).lied).toBeUndefined();
  world.adversary = { isByzantine: (node: number) => node === 0 } as never;
  expect(tallyRun(prepared, world).lied).toBe(kind === 'heal' ? undefined : 1);
});
