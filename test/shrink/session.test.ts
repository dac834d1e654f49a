/** The snapshots of a long shrink against plain replays, and its reasons for steps. */
import { drain } from '../../sim/engine/slices.ts';
import { expect, test } from 'vitest';
import { fingerprintText, type Violation, type World } from '../../sim/engine/index.ts';
import { storyText, variantOf, worldsOf, type Shrunk } from '../../sim/shrink/steps/index.ts';
import { moveOf, type Move } from '../../sim/shrink/steps/move.ts';
import { Session } from '../../sim/shrink/steps/session.ts';
import { whyNeeded, type Need } from '../../sim/shrink/steps/why.ts';
import { echoWorld, stateOf } from '../helpers/worlds/echo.ts';
import { property, range } from '../models/property.ts';

const violation = {
  invariant: 'any',
  key: 'any',
  message: 'wrong',
  facts: [],
} as unknown as Violation;

/** A session with the first events of three nodes that ping each other. */
function sessionOf(events: number, fails: (world: World) => boolean): Session {
  const { world } = echoWorld({ nodes: 3 });
  const config = { ...world.config, director: null };
  const moves: Move[] = [];
  for (let event = world.next(); event !== null && moves.length < events; event = world.next()) {
    moves.push(moveOf(world, event));
    world.perform(event);
  }
  const limits = { budget: Infinity, mostPending: 1000, interrupted: () => false, accepted() {} };
  const settle = (end: World) => (fails(end) ? violation : null);
  const session = new Session(
    { ...limits, makeWorld: worldsOf(config), violation, settle },
    variantOf(config),
  );
  expect(session.begin(moves, session.variant)).toBe(true);
  return session;
}

// The distance between snapshots changes at 144 moves, and then at every 48 more.
property('each snapshot equals a replay while a run gets shorter', { runs: 8 }, (trial) => {
  const session = sessionOf(trial.pick([150, 200, 250]), () => true);
  for (let cut = 0; cut < 12; cut++) {
    const shared = trial.below(session.moves.length - 1);
    expect(
      drain(
        session.tryMoves(
          session.moves.slice(0, -trial.between(1, 8)).toSpliced(shared, 1),
          Math.min(shared, session.moves.length - 8),
        ),
      ),
    ).toBe(true);
    for (const position of [shared, shared + 1, shared + 6]) {
      const { world: resumed, at } = session.resume(position);
      const { world: replayed } = session.resume(0);
      session.perform(replayed, session.moves.slice(0, at));
      expect(at).toBeLessThanOrEqual(position);
      expect(fingerprintText(resumed)).toBe(fingerprintText(replayed));
    }
  }
});

test('candidates are tried in order beyond the window that threads share', () => {
  const session = sessionOf(5, () => true);
  const tried: number[] = [];
  const accepted = drain(
    session.tryEach(range(0, 199), (index) =>
      tried.push(index) === 131 ? session.probeWithout([4]) : null,
    ),
  );
  expect([accepted, tried, session.moves.length]).toEqual([true, range(0, 130), 4]);
  expect(drain(session.tryMoves(session.moves, 0))).toBe(false);
  expect(drain(session.tryMoves(session.moves, 0, true))).toBe(true);
});

test('the search for reasons removes each needless step, and explains the others', () => {
  const session = sessionOf(9, (world) => stateOf(world, 'n3').heard['n2'] !== undefined);
  const lengths = [session.moves.length];
  let needs = drain(whyNeeded(session));
  for (; needs === null && lengths.length < 20; needs = drain(whyNeeded(session)))
    lengths.push(session.moves.length);
  expect(session.moves.map(({ label }) => label.split(' ')[0])).toEqual(['n2', 'n3<-n2']);
  expect(new Set(lengths).size).toBe(lengths.length);
  expect(needs).toEqual([[1], []].map((missing) => ({ missing, changed: [], instead: null })));
  // Each step costs two replays: with the same later events, and with the oldest like them.
  const before = session.replays;
  drain(whyNeeded(session));
  expect(session.replays - before).toBe(4);
});

const changed = (label: string, count = 1) => range(1, count).map((step) => ({ step, label }));

test.each<[Partial<Need>, string]>([
  [{}, 'all other steps happen, and nothing is violated'],
  [{ missing: [8] }, 'the last step cannot happen'],
  [{ missing: [2] }, 'step 3 cannot happen'],
  [{ missing: [7, 8] }, 'steps 8 and 9 cannot happen'],
  [{ missing: [1, 2, 3, 5, 8] }, 'steps 2 to 4, 6 and 9 cannot happen'],
  [
    { missing: [1], instead: { invariant: 'other', message: '' } },
    'another invariant is violated (other)',
  ],
  [{ changed: changed('n1<-n2 Vote term=1 ok') }, 'step 2 has term=1 instead'],
  [
    { changed: changed('n1<-n2 Ack term=1', 2) },
    'step 2 is n1<-n2 Ack term=1 instead, and 1 more changes',
  ],
  [
    { changed: changed('n1<-n2 Vote ok', 3) },
    'step 2 is n1<-n2 Vote ok instead, and 2 more change',
  ],
])('a story tells the need %j as: %s', (need, sentence) => {
  const first = { missing: [], changed: [], instead: null, ...need };
  const steps = range(0, 8).map((i) => ({
    label: 'n1<-n2 Vote term=2 ok',
    need: i === 0 ? first : null,
  }));
  const shrunk = { steps, violation: { ...violation, event: 8 }, before: 9 } as unknown as Shrunk;
  expect(storyText(shrunk).split('\n')[3]).toBe(`   Without it ${sentence}.`);
});
