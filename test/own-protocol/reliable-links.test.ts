/** `bounds: { losses }`, with a broadcast that sends no message twice. */
import { expect, test } from 'vitest';
import { run, type AnyMessage, type Effects, type Invariant } from '../../sim/engine/index.ts';
import type { Monitor, Protocol, World } from '../../sim/engine/index.ts';
import { subject, type Subject } from '../../sim/load/run/index.ts';
import { begin } from '../../sim/play/begin.ts';
import { searchFor } from '../../sim/pipeline/index.ts';
import { unsearchable } from '../../sim/pipeline/target.ts';
import type { ScenarioInput } from '../../sim/scenario/index.ts';
import { explore } from '../../sim/search/index.ts';
import { slow } from '../helpers/slow.ts';

interface State {
  delivered: number[];
}

interface Post extends AnyMessage {
  readonly type: 'Post';
  readonly number: number;
}

const POSTS = [1, 2, 3, 4];
const SETTLED_US = 2_000_000;

const monitor: Monitor = {
  afterEvent({ nodes, faultsPending, now, lastFaultAt }) {
    if (faultsPending > 0 || now - lastFaultAt < SETTLED_US) return null;
    const counts = nodes.flatMap(({ state }) => (state as State | null)?.delivered.length ?? []);
    return new Set(counts).size > 1 ? { message: 'a node lacks a post', facts: [] } : null;
  },
  fork: () => monitor,
};

const totality: Invariant = {
  id: 'posts/totality',
  kind: 'eventually',
  needsOnlyQuorum: true,
  title: 'if one running node delivers a post, all do',
  source: 'none',
  create: () => monitor,
};

/** n1 posts every 100 ms. Without `relays`, its crash can leave a post with only one peer. */
function broadcast(relays: boolean, more: Partial<ScenarioInput>): Subject {
  function deliver(state: State, post: Post, effects: Effects<Post, 'post'>): void {
    if (state.delivered.includes(post.number)) return;
    state.delivered.push(post.number);
    if (!relays && effects.self !== 'n1') return;
    for (const node of effects.nodes) if (node !== effects.self) effects.send(node, post);
  }
  const protocol: Protocol<State, Post, 'post', object> = {
    name: 'posts',
    paper: 'none',
    durable: [],
    start(_durable, _options, effects) {
      if (effects.self === 'n1') effects.setTimer('post', 100, 100);
      return { delivered: [] };
    },
    onMessage: { Post: (state, _from, post, effects) => deliver(state, post, effects) },
    onTimer: {
      post(state, effects) {
        deliver(state, { type: 'Post', number: state.delivered.length + 1 }, effects);
        if (state.delivered.length < POSTS.length) effects.setTimer('post', 100, 100);
      },
    },
    onRequest() {},
    observe: () => {
      return {
        role: 'node',
        epoch: 0,
        leads: false,
        leader: null,
        decided: 0,
        applied: 0,
        log: null,
      };
    },
  };
  const scenario = { protocol: './posts.ts', cluster_config: { nodes: 3 }, ...more };
  return subject(scenario, { protocol, invariants: [totality] });
}

function after(fault: object, losses: number): World {
  const faults = [{ at: '50ms', ...fault }];
  const more = { faults, bounds: { losses }, network_assumptions: { fifo: true } };
  const { world } = begin(broadcast(false, more), '1');
  run(world, { untilUs: 2 * SETTLED_US, maxEvents: 1000 });
  return world;
}

test.each([
  { isolate: 'n3', for: '300ms' },
  { loss: 0.9 },
  { loss: 1, for: '300ms' },
  { flapping: { sides: [['n1'], ['n3']], down: '300ms', up: '10ms' } },
])('under %j, every message arrives, and in order', (fault) => {
  expect(after(fault, 0).nodes[2]?.state).toEqual({ delivered: POSTS });
  expect(after(fault, 2).counters.dropped).toBe(2);
});

test('no progress is owed while a partition holds a message', () => {
  const world = after({ isolate: 'n3' }, 0);
  expect(world.nodes[2]?.state).toEqual({ delivered: [] });
  expect(world.faultsPending).toBeGreaterThan(0);
});

test('a schedule may not drop more than the bound allows', () => {
  const schedule = ['fire n1 post', 'drop n3<-n1 Post'];
  const problemsWith = (losses: number): string =>
    unsearchable(broadcast(false, { schedule, bounds: { losses } }), '1').join();
  expect(problemsWith(0)).toContain('exceeds the bound on losses');
  expect(problemsWith(1)).toBe('');
});

slow.each([
  [true, { restarts: 0, losses: 0 }, undefined],
  [true, { restarts: 0 }, totality.id],
  [false, { crashes: 0, losses: 0 }, undefined],
  [false, { crashes: 0, losses: 1 }, totality.id],
  [false, { restarts: 0, losses: 0 }, totality.id],
])('with relays=%s and the bounds %j, a search finds %s', (relays, bounds, invariant) => {
  const search = searchFor({ subject: broadcast(relays, { bounds }), seed: '1' });
  const runs = invariant === undefined ? 150 : 1000;
  expect(explore(search, { runs }).found?.violation.invariant).toBe(invariant);
});
