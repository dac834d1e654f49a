/** A live session: its saved files give the same run, and going back loses nothing. */
import { expect, test } from 'vitest';
import { answerLive } from '../../sim/report/viewer/live/answer.ts';
import type { Action, LiveRequest, Moment, Setup } from '../../sim/report/viewer/live/request.ts';
import { Session } from '../../sim/report/viewer/live/session.ts';
import { breakableIn } from '../../sim/report/viewer/live/setup.ts';
import { liveProtocols } from '../../sim/report/viewer/model/scene.ts';
import { Rng } from '../../sim/search/index.ts';
import { amount, isSoak } from '../helpers/amount.ts';
import { States } from '../../sim/report/viewer/model/states.ts';
import { own } from '../../sim/trace/index.ts';
import { opened, recorded } from './examples.ts';
import { slow } from '../helpers/slow.ts';

const raft: Setup = { protocol: 'raft', nodes: 5, mutant: null, hasClient: true };

function randomAction({ scene }: Moment, below: (bound: number) => number): Action {
  const [node = '', other = ''] = [0, 1].map(() => `n${1 + below(scene.nodes.length)}`);
  const event = scene.messages[below(Math.max(1, scene.messages.length))]?.identity ?? 'n1<-n2 X';
  const all: Action[] = [
    ...(['crash', 'restart', 'pause', 'resume'] as const).map((type) => ({ type, node })),
    ...(['drop', 'hold', 'deliver', 'duplicate'] as const).map((type) => ({ type, event })),
    { type: 'cut', sides: [[node], [other === node ? 'c1' : other]] },
    { type: 'heal' },
    { type: 'request', node, command: 'put x 7' },
    { type: 'byzantine', node: 'n1' },
  ];
  return all[below(all.length)] as Action;
}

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
          expect(String(error)).toMatch(/has arrived|already held|has ended/);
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
    return;
  }
});
