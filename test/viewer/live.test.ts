/** A live session: its saved files give the same run, and going back loses nothing. */
import { expect, test } from 'vitest';
import { answerLive } from '../../sim/report/viewer/live/answer.ts';
import type { Action, LiveRequest, Moment, Setup } from '../../sim/report/viewer/live/request.ts';
import { Session } from '../../sim/report/viewer/live/session.ts';
import { breakableIn, mutantsOf } from '../../sim/report/viewer/live/setup.ts';
import { storedFailureOf } from '../../sim/report/viewer/live/show-me.ts';
import { storedHarm } from '../../sim/report/viewer/live/stored.ts';
import { splitVote, timeOut } from '../../sim/report/viewer/live/timeouts.ts';
import { turnOf } from '../../sim/report/viewer/live/turn.ts';
import { conflictOf } from '../../sim/report/viewer/model/conflict.ts';
import { effectAt, sentencesAt, type Run } from '../../sim/report/viewer/model/sentences.ts';
import { liveProtocols } from '../../sim/report/viewer/model/scene.ts';
import { Rng } from '../../sim/search/index.ts';
import { amount, isSoak } from '../helpers/amount.ts';
import { States } from '../../sim/report/viewer/model/states.ts';
import { own } from '../../sim/trace/index.ts';
import { opened, recorded, scenarioText } from './examples.ts';
import { slow } from '../helpers/slow.ts';

const raft: Setup = { protocol: 'raft', nodes: 5, mutant: null, hasClient: true };

function randomAction({ scene }: Moment, below: (bound: number) => number): Action {
  const [node = '', other = ''] = [0, 1].map(() => `n${1 + below(scene.nodes.length)}`);
  const event = scene.messages[below(Math.max(1, scene.messages.length))]?.identity ?? 'n1<-n2 X';
  const all: Action[] = [
    ...(['crash', 'restart', 'pause', 'resume'] as const).map((type) => ({ type, node })),
    ...(['drop', 'hold', 'deliver', 'duplicate'] as const).map((type) => ({ type, event })),
    { type: 'cut', sides: [[node], [other === node ? 'c1' : other]], drops: true },
    { type: 'heal' },
    { type: 'expire', node, timer: scene.protocol === 'pbft' ? 'view-change' : 'election' },
    { type: 'request', node, command: 'put x 7' },
    { type: 'byzantine', node: 'n1' },
  ];
  return all[below(all.length)] as Action;
}

test('a cut drops the messages on its links, except those to a paused node', () => {
  const session = new Session({ ...raft, hasClient: false });
  session.act({ type: 'expire', node: 'n1', timer: 'election' });
  session.act({ type: 'duplicate', event: 'n2<-n1 RequestVote' });
  session.act({ type: 'hold', event: 'n3<-n1 RequestVote' });
  session.act({ type: 'pause', node: 'n4' });
  session.act({ type: 'cut', sides: [['n2', 'n3', 'n4'], ['n1']], drops: true });
  const { messages, nodes } = session.moment().scene;
  expect(new Set(messages.map(({ to }) => nodes[to]?.name))).toEqual(new Set(['n4', 'n5']));
});

slow.each(liveProtocols)(
  '%s: after random actions and rewinds, the scenario agrees',
  async (protocol) => {
    for (let seed = 1; seed <= amount(1, 200); seed++) {
      const rng = new Rng(seed);
      const below = (bound: number) => rng.below(bound);
      const session = new Session({ ...raft, protocol, nodes: 4 });
      for (let i = 0; i < 30; i++) {
        session.go(Math.max(0, session.world.now + (below(3) > 0 ? below(150_000) - 30_000 : 0)));
        try {
          session.act(randomAction(session.moment(), below));
        } catch (error) {
          expect(String(error)).toMatch(/has arrived|already held|has ended|no timer/);
        }
      }
      const { world } = session;
      const store = opened(await recorded(session.scenario(), '1'));
      expect(store.count, `seed ${seed}`).toBe(world.counters.events);
      expect(store.violation?.message).toBe(world.violation?.message);
      const states = new States(store).at(store.count - 1).map(({ state }) => state);
      expect(states).toEqual(world.nodes.map(({ state }) => own(state)));
    }
  },
);

test('the past is the same each time, until an action replaces it', () => {
  const session = new Session(raft);
  session.go(400_000);
  session.act({ type: 'crash', node: 'n2' });
  // Long enough for saved worlds to be thinned out.
  session.go(20_000_000);
  const end = session.moment();
  session.go(399_000);
  expect(session.moment().scene.nodes[1]?.status).toBe('up');
  session.go(20_000_000);
  expect(session.moment()).toEqual(end);
  session.go(399_000);
  session.act({ type: 'pause', node: 'n3' });
  session.go(500_000);
  const { scene, endUs } = session.moment();
  expect([scene.nodes[1]?.status, scene.nodes[2]?.status, endUs]).toEqual([
    'up',
    'paused',
    500_000,
  ]);
});

test('by hand: with a third as a majority, a partition turns a lamp red', () => {
  const red = (mutant: string | null) => {
    const session = new Session({ ...raft, mutant });
    session.act({
      type: 'cut',
      sides: [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
    });
    session.go(2_000_000);
    return session.moment().scene.lamps.filter(({ outcome }) => outcome === 'violated').length;
  };
  expect([red('quorum-third'), red(null)]).toEqual([1, 0]);
});

test('a request that is no command is refused, and the session continues', () => {
  const ask = (request: LiveRequest) => answerLive(request, '');
  ask({ type: 'begin', setup: raft });
  const refused = ask({
    type: 'act',
    actions: [{ type: 'request', node: 'n1', command: 'pot x 7' }],
  });
  expect(refused.type).toBe('failed');
  expect(ask({ type: 'go', toUs: 1000 })).toMatchObject({ nowUs: 1000, marks: [] });
});

test.each(['raft', 'multi-paxos'] as const)('%s: a new cluster is about to elect', (protocol) => {
  const roles = ({ scene }: Moment) => scene.nodes.map(({ role }) => role);
  const first = answerLive({ type: 'begin', setup: { ...raft, protocol } }, '') as Moment;
  expect(roles(first)).not.toContain('candidate');
  // One second, at 1/50 of real time.
  const later = answerLive({ type: 'go', toUs: first.nowUs + 20_000 }, '') as Moment;
  expect(roles(later)).toContain('candidate');
});

test.each([3, 4, 7])(
  '%i nodes: a timeout takes no time, and a split vote has no winner',
  (nodes) => {
    const session = new Session({ ...raft, nodes, hasClient: false });
    const scene = () => session.moment().scene;
    session.go(600_000);
    expect([...(scene().progress[0]?.values.values() ?? [])]).toEqual(
      Array.from({ length: nodes - 1 }, () => [1, 2]),
    );
    const [action] = scene().nodes.flatMap(timeOut);
    session.act(action as Action);
    expect(session.world.now).toBe(600_000);
    expect(scene().nodes.flatMap(({ support }) => support?.from ?? [])).toHaveLength(1);
    // The terms differ now.
    for (const one of splitVote(scene())) session.act(one);
    session.go(700_000);
    const up = scene().nodes.filter(({ status }) => status === 'up');
    expect(up.map(({ support }) => support?.from)).toEqual(up.map(({ name }) => [name]));
  },
);

function runOf(bytes: Uint8Array): Run {
  const store = opened(bytes);
  return { store, states: new States(store) };
}

const valuesOf = (run: Run) => conflictOf(run)?.sides.map(({ cell }) => cell.text);

slow.each([
  ['paxos-promise-forgotten', /^n2 restarts/, /comes back in ballot 1.n3/],
  ['paxos-adopt', /^n3 receives Promised \(x=1\) from n2/, /stores x=1 at slot 1/],
  ['pbft-discarded-too-early', /n3 discards x=1/, /marks x=1 as committed/],
] as const)('%s: the wrong step and both values are found', async (id, wrong, right) => {
  const text = scenarioText(`lessons/${id}`);
  const broken = runOf(await recorded(text, '1'));
  const correct = runOf(await recorded(text.replace(/^mutants.*/m, ''), '1'));
  const step = turnOf(broken, correct)?.step ?? 0;
  expect(sentencesAt(broken, step)).toMatch(wrong);
  expect(effectAt(correct, step)).toMatch(right);
  expect(valuesOf(broken)).toEqual(['x=1', 'x=2']);
  expect(turnOf(correct, correct)).toBeNull();
});

slow.each(Object.keys(storedHarm))('%s: its stored schedule ends in two values', async (id) => {
  const [stored] = liveProtocols.flatMap((protocol) =>
    mutantsOf(protocol)
      .filter((mutant) => mutant.id === id)
      .map((mutant) => storedFailureOf(protocol, mutant)),
  );
  const run = runOf(await recorded(stored?.text ?? '', '1'));
  expect(run.store.violation?.invariant).toMatch(/agreement|state-machine-safety/);
  expect(valuesOf(run)).toEqual(['x=1', 'x=2']);
});

const rules = liveProtocols.flatMap((protocol) =>
  breakableIn(protocol)
    .filter(({ id }) => isSoak || /^(?:quorum-third|pbft-quorum-2f)$/.test(id))
    .map(({ id }) => [id, protocol] as const),
);

slow.each(rules)('"show me" finds a short failure of %s', (mutant, protocol) => {
  const setup = { ...raft, protocol, mutant };
  for (let slice = 0; ; slice++) {
    const answer = answerLive({ type: 'search', setup, slice }, '');
    if (answer.type !== 'searched') throw new Error(JSON.stringify(answer));
    if (!answer.isOver) continue;
    expect(answer.shortest?.events).toBeLessThan(isSoak ? 90 : 20);
    const [broken, correct] = [answer.shortest, answer.correct].map((done) =>
      runOf(done?.bytes as Uint8Array),
    ) as [Run, Run];
    expect(turnOf(broken, correct)).not.toBeNull();
    if (!isSoak) expect(valuesOf(broken)).toHaveLength(2);
    return;
  }
});
