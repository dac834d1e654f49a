/** Conditions on which a verdict turns, each from both sides. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Director, Finding, Invariant, Monitor, Observation } from '../../sim/engine/index.ts';
import { Review, type Manifest } from '../../sim/frontends/campaign/index.ts';
import { Summary } from '../../sim/frontends/campaign/summary.ts';
import { plugin, schedules } from '../../sim/frontends/property/index.ts';
import { decisionFacts, protocolNotes } from '../../sim/evidence/protocol-facts.ts';
import { areEndedByKnown } from '../../sim/evidence/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { spareMonitorsOfAllNodes } from '../../sim/progress/bare-quorum.ts';
import { plainStyle } from '../../sim/support/io/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { place, stage } from '../engine/stage.ts';
import { called } from './table/results.ts';

const folder = temporaryFolder();
const raft = { protocol: 'raft', cluster_config: { nodes: 3 } };
const ofUser = { ...subject(raft).scenario, protocol: './own.mjs' };
const ID = 'own/rule';
const wrong: Finding = { message: 'wrong', facts: [] };

function invariant(kind: 'always' | 'eventually', hooks: Partial<Monitor> = {}): Invariant {
  const monitor: Monitor = { afterEvent: () => null, fork: () => monitor, ...hooks };
  return { id: ID, kind, title: ID, source: 'a test', create: () => monitor };
}

const wrongAfterStart: Partial<Monitor> = {
  afterEvent: ({ eventIndex }) => (eventIndex < 0 ? null : wrong),
};

const follower: Observation = {
  role: 'node',
  epoch: 0,
  leads: false,
  leader: null,
  decided: 0,
  applied: 0,
  log: null,
};

test.each([
  [89, false],
  [90, true],
])('known failures that end %i of 100 runs leave too little for a pass: %s', (ended, isSo) => {
  expect(areEndedByKnown({ runs: 100, 'ended-by-known': ended })).toBe(isSo);
});

test.each([
  [false, 'inconclusive'],
  [true, 'passed'],
])('a property whose runs go on after their known failure: %s, %s', (goesOn, outcome) => {
  const protocol = {
    name: 'idle',
    durable: [],
    start: () => ({}),
    onMessage: {},
    onTimer: {},
    onRequest() {},
    observe: () => follower,
  };
  const known = [{ invariant: ID, message: 'wrong', continue: goesOn }];
  const invariants = [{ ...invariant('always', { afterEvent: () => wrong }), canContinue: true }];
  const tested = subject({ ...raft, protocol: './own.mjs', known }, { protocol, invariants });
  const property = fc.property(schedules(tested, { strategy: 'random-walk' }), (run) =>
    run.holds(),
  );
  const settings = { seed: 1, numRuns: 3, plugins: [plugin({ out: folder })] };
  return expect(called(() => fc.assert(property, settings))).resolves.toMatchObject({ outcome });
});

test.each([
  [10, undefined],
  [30, true],
])('a fault at 20 excuses a failure at %i, which is noticed later: %s', (at, isKnown) => {
  const late = invariant('always', { atStop: () => ({ ...wrong, happened: { event: 0, at } }) });
  const entry = { invariant: ID, message: 'wrong', faults: ['crash'], kindsOf: () => ['crash'] };
  const { world } = stage({ invariants: [late], known: [entry] });
  world.perform(place(world, { at: 40 }));
  world.perform(place(world, { at: 50 }));
  const crash = { kind: 'crash' };
  world.struck = { action: crash, done: crash, at: 20, before: null };
  const violation = world.finish();
  expect([violation?.at, violation?.isKnown]).toEqual([at, isKnown]);
});

test('a quiet time is no evidence of liveness while a fault is still to come', () => {
  const { world } = stage({ invariants: [invariant('eventually')] });
  world.perform(place(world, { at: 60e6 }));
  const lack = { invariant: ID, outcome: 'lacks', cause: 'quiet-phase' };
  expect(protocolNotes(ofUser, world)).not.toContainEqual(lack);
  world.director = { pending: 1 } as Director;
  expect(protocolNotes(ofUser, world)).toContainEqual(lack);
});

test.each([
  ['has-decision', null],
  ['no-decision', { firstIndex: 1, lastIndex: 0, termAt: () => 0 }],
])('a leader that decides nothing has the mark "%s" with the log %j', (mark, log) => {
  const { world } = stage({}, { observe: () => ({ ...follower, leads: true, log }) });
  expect(decisionFacts(ofUser, world)).toContain(mark);
});

test.each([
  ['correct', undefined],
  ['Byzantine', ID],
])('after a %s node has exceeded the epochs, the violation is %s', (kind, violated) => {
  let epoch = 0;
  const config = { invariants: [invariant('always', wrongAfterStart)], bounds: { epochs: 2 } };
  const { world } = stage(config, { observe: () => ({ ...follower, epoch }) });
  world.isByzantine = () => kind === 'Byzantine';
  epoch = 3;
  world.perform(place(world));
  expect(world.violation?.invariant).toBe(violated);
});

test.each([
  ['always', ID],
  ['eventually', undefined],
] as const)('with only a quorum running, an invariant of the kind %s fails as %s', (kind, id) => {
  const { world } = stage({ invariants: [invariant(kind, wrongAfterStart)] });
  spareMonitorsOfAllNodes(world);
  world.perform(place(world));
  expect(world.violation?.invariant).toBe(id);
});

test.each([
  [false, 'warnings'],
  [true, 'reasons'],
] as const)(
  'with strict: %s, a campaign without time for its runs says so in %s',
  (strict, list) => {
    const stored = new URL('../released/8fc1bea4/campaign/manifest.json', import.meta.url);
    const manifest: Manifest = JSON.parse(readFileSync(stored, 'utf8')).entry;
    const { scenario } = subject({ ...raft, strict });
    const summary = new Summary({
      ...manifest,
      targets: manifest.targets.map((one) => ({ ...one, scenario })),
    });
    summary.ending = 'time';
    const { verdict } = new Review(folder, summary, new Map(), plainStyle());
    expect(verdict[list]?.map(({ code }) => code)).toContain('search-cut');
  },
);
