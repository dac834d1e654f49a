/** `extra_faults`: each kind fails wrong code that passes without it, and spares right code. */
import { assert, expect, test } from 'vitest';
import { termination } from '../../invariants/index.ts';
import { leaderless } from '../../protocols/common/index.ts';
import { subject } from '../../sim/api/property.ts';
import type { Effects, Protocol } from '../../sim/engine/index.ts';
import { warningsOf } from '../../sim/evidence/index.ts';
import { catalogue, mutantScenario } from '../../sim/load/registry/index.ts';
import type { Subject } from '../../sim/load/run/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { defaultPortfolio, explore, only, type Portfolio } from '../../sim/search/index.ts';
import { extraFaults } from '../../sim/search/strategies/extra-faults.ts';
import { randomWalk } from '../../sim/search/strategies/random-walk.ts';
import { takeover } from '../../sim/search/strategies/takeover.ts';
import { stalls } from '../../sim/search/strategies/stalls.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { classProject } from '../classes/project.ts';
import { runsToFind } from '../helpers/finds.ts';
import { errors } from '../helpers/mutant-trial.ts';
import { slow } from '../helpers/slow.ts';

const THREE = { cluster_config: { nodes: 3 } };
const idle = {
  paper: 'none',
  durable: [],
  takesPuts: false,
  onRequest() {},
  observe: leaderless('member'),
};

type Commit = { type: 'Commit' };
type Hearing = { hasHeard: boolean; decision: string | null };
type Stamps = { previous: number; stamp: number };

/** n1 announces a commit once. With `relays`, each node repeats it when it first hears it. */
function announcing({ relays = false, assumesSynchrony = false }) {
  const announce = (effects: Effects<Commit, 'announce' | 'decide'>) => {
    const others = effects.nodes.filter((node) => node !== effects.self);
    for (const node of others) effects.send(node, { type: 'Commit' });
  };
  const protocol: Protocol<Hearing, Commit, 'announce' | 'decide', object> = {
    ...idle,
    name: 'announcing',
    ...(assumesSynchrony && { assumesSynchrony }),
    start(_durable, _options, effects) {
      if (effects.self === 'n1') effects.setTimer('announce', 100, 100);
      effects.setTimer('decide', 1000, 1000);
      return { hasHeard: false, decision: null };
    },
    onTimer: {
      announce: (_state, effects) => announce(effects),
      decide: (state) => void (state.decision = state.hasHeard ? 'commit' : 'abort'),
    },
    onMessage: {
      Commit(state, _from, _message, effects) {
        if (relays && !state.hasHeard) announce(effects);
        state.hasHeard = true;
      },
    },
  };
  const agree = (nodes: (Hearing & { id: string })[]) => {
    const others = nodes.filter(({ id }) => id !== 'n1');
    return new Set(others.flatMap(({ decision }) => decision ?? [])).size < 2;
  };
  return { protocol, invariants: { 'the others agree': agree } };
}

/** Each node numbers its ticks by its clock. The right one never lets the number fall. */
function stamping(isRight: boolean) {
  const protocol: Protocol<Stamps, never, 'tick', object> = {
    ...idle,
    name: 'stamping',
    start(_durable, _options, effects) {
      effects.setTimer('tick', 20, 20);
      return { previous: -Infinity, stamp: -Infinity };
    },
    onTimer: {
      tick(state, effects) {
        state.previous = state.stamp;
        state.stamp = isRight ? Math.max(effects.now(), state.stamp) : effects.now();
        effects.setTimer('tick', 20, 20);
      },
    },
    onMessage: {},
  };
  const rise = (nodes: Partial<Stamps>[]) =>
    nodes.every(({ stamp = 0, previous = 0 }) => stamp >= previous);
  return { protocol, invariants: { 'stamps rise': rise } };
}

/** Each node counts on its disk, and announces each number. `onFailure` follows a failed write. */
const numbering = (onFailure: string) => `
  export default (host) => {
    let number = host.disk.read() ?? 0;
    const seen = { last: {}, repeats: 0 };
    setInterval(() => {
      try {
        host.disk.writeSync(++number);
      } catch {
        ${onFailure}
      }
      for (const peer of host.peers) host.send(peer, { type: 'Id', number, id: Math.random() });
    }, 50);
    function receive(from, { number, id }) {
      if ((seen.last[from + ' ' + number] ??= id) !== id) seen.repeats++;
    }
    return { receive, observe: () => ({ repeats: seen.repeats }) };
  };
  export const invariants = { unique: (nodes) => nodes.every(({ repeats }) => !repeats) };`;

const own = (keys: object, module: Record<string, unknown>) =>
  subject({ protocol: './own.ts', ...THREE, ...keys }, module);

function searched(opened: Subject, runs: number, portfolio: Portfolio = defaultPortfolio) {
  const { found, tally = {} } = explore(searchOf(opened, { seed: '1', portfolio }), { runs });
  const idleKinds = warningsOf(opened.scenario, tally)
    .filter(({ code }) => code === 'fault-hit-nothing')
    .map(({ data }) => data['kind']);
  return { violated: found?.violation.invariant ?? null, idleKinds };
}

const PASSES = { violated: null, idleKinds: [] };

test.each([
  ['under a fault model', { faults: { crash: ['n1'] }, bounds: { restarts: 0 } }, false],
  ['in a synchronous protocol', { bounds: { restarts: 0, crashes: 1 } }, true],
])('cut-broadcast needs a relay %s', (_, keys, assumesSynchrony) => {
  const asked = { ...keys, extra_faults: ['cut-broadcast'] };
  const wrong = announcing({ assumesSynchrony });
  expect(searched(own(keys, wrong), 300)).toEqual(PASSES);
  expect(searched(own(asked, wrong), 300).violated).toBe('nodes/the-others-agree');
  const right = announcing({ relays: true, assumesSynchrony });
  expect(searched(own(asked, right), 300)).toEqual(PASSES);
});

test.each([
  [['fire n1 announce', 'cut-broadcast n1 1'], 'down', ['commit', 'abort']],
  [['fire n1 announce', 'cut-broadcast n1 2'], 'up', ['commit', 'commit']],
  [['fire n1 announce', 'deliver n2<-n1 Commit', 'cut-broadcast n1 1'], 'up', ['commit', 'commit']],
])('after the steps %j, n1 is %s', (schedule, status, decisions) => {
  const { world } = runScenario(own({ schedule, duration: '2s' }, announcing({})).prepare('1'));
  expect(world.nodes[0]?.status).toBe(status);
  expect(world.nodes.slice(1).map(({ state }) => (state as Hearing).decision)).toEqual(decisions);
});

slow.each([[{}], [{ faults: ['crash'], duration: '2s' }]])('clocks go back with %j', (keys) => {
  const asked = { ...keys, extra_faults: ['clock'] };
  expect(searched(own(keys, stamping(false)), 60)).toEqual(PASSES);
  expect(searched(own(asked, stamping(false)), runsToFind(15)).violated).toBe('nodes/stamps-rise');
  expect(searched(own(asked, stamping(true)), 60)).toEqual(PASSES);
});

/** Each node sends its time, and is content after a while in which all were close to its own. */
function comparing() {
  type Time = { type: 'Time'; now: number };
  const protocol: Protocol<{ close: number }, Time, 'tick', object> = {
    ...idle,
    name: 'comparing',
    start(_durable, _options, effects) {
      effects.setTimer('tick', 200, 200);
      return { close: 0 };
    },
    onTimer: {
      tick(_state, effects) {
        for (const node of effects.nodes) effects.send(node, { type: 'Time', now: effects.now() });
        effects.setTimer('tick', 200, 200);
      },
    },
    onMessage: {
      Time(state, _from, { now }, effects) {
        state.close = Math.abs(now - effects.now()) < 5000 ? state.close + 1 : 0;
      },
    },
  };
  const isContent = ({ close }: { close: number }) => close > 20;
  return { protocol, invariants: [termination(isContent, { needsOnlyQuorum: false })] };
}

test("the clocks of a user's protocol are right again in a check of progress", () => {
  const bumped = own({ extra_faults: ['clock-bump'] }, comparing());
  expect(searched(bumped, 40, only(stalls)).violated).toBeNull();
});

/** The scenario of a mutant, with or without its bug. */
function ofMutant(id: string, hasBug: boolean): Subject {
  const mutant = errors.find((one) => one.id === id);
  const entry = mutant && catalogue.protocols.get(mutant.protocol);
  assert(mutant && entry);
  const scenario = mutantScenario(mutant, entry);
  const right = { mutants: [], options: { ...scenario.options, ...mutant.sets }, expect: 'holds' };
  return subject({ ...scenario, ...(!hasBug && right) } as never);
}

slow.each([
  ['a jump that lasts through the check', 'vote-waits-for-clock', stalls],
  ['a clock that begins below zero', 'lease-ignores-negative-time', takeover],
])('%s shows %s, and spares the right protocol', (_, id, strategy) => {
  expect(searched(ofMutant(id, true), 200, only(strategy)).violated).not.toBeNull();
  expect(searched(ofMutant(id, false), 200, only(strategy)).violated).toBeNull();
});

test('on request, the crashes of other strategies tear writes too', () => {
  const keys = { protocol: 'raft', ...THREE, extra_faults: ['torn-write'] };
  expect(searched(subject(keys as never), 40, only(randomWalk))).toEqual(PASSES);
});

const project = classProject();

slow.each([
  ['', 1],
  ['return;', 0],
])('a class that does %j after a failed write exits with %i', async (onFailure, exitCode) => {
  const flags = ['-n30', '--strategy', 'extra-faults', '--shrink-attempts', '1'];
  const keys = { ...THREE, extra_faults: ['disk'] };
  const { code, text } = await project.search(numbering(onFailure), keys, flags);
  expect(code, text).toBe(exitCode);
});

test('an extra kind that hits nothing is a gap', () => {
  const kinds = ['cut-broadcast', 'lasting-cut', 'torn-write'];
  expect(searched(own({ extra_faults: kinds }, stamping(true)), 60).idleKinds).toEqual(kinds);
});

test('the other strategies keep their weights', () => {
  const portfolioOf = (keys: object) =>
    searchOf(subject({ protocol: 'raft', ...THREE, ...keys }), { seed: '1' }).portfolio;
  const { shares } = portfolioOf({ extra_faults: ['disk'] });
  const others = shares.filter(({ strategy }) => strategy !== extraFaults);
  expect(others).toEqual(portfolioOf({}).shares);
  expect(others).toHaveLength(shares.length - 1);
});

slow.each([
  [{}, 'liveness/core-makes-progress'],
  [{ pre_vote: true }, 'liveness/core-makes-progress'],
  [{ pre_vote: true, check_quorum: true }, null],
])('behind a lasting cut, Raft with %j violates %s', (options, violated) => {
  const raft = subject({ protocol: 'raft', ...THREE, options, extra_faults: ['lasting-cut'] });
  const runs = violated === null ? 60 : runsToFind(10);
  expect(searched(raft, runs, only(extraFaults))).toEqual({ violated, idleKinds: [] });
});

slow.each([
  [['fields-tear-apart'], true],
  [[], false],
])('under torn writes, Raft with the mutants %j fails: %s', (mutants, fails) => {
  const options = { max_entries: 1, snapshot_threshold: 1 };
  const keys = { protocol: 'raft', ...THREE, disk: { sync_ms: 0.5 }, options, mutants };
  const raft = subject({ ...keys, extra_faults: ['torn-write'] });
  const { violated, idleKinds } = searched(raft, fails ? runsToFind(200) : 400, only(extraFaults));
  expect({ fails: violated !== null, idleKinds }).toEqual({ fails, idleKinds: [] });
});
