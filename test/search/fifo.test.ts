/** `fifo: true` holds in every search strategy, in shrinking and in schedules. */
import { describe, expect, test } from 'vitest';
import { EventKind, run, runPrefix, timed, World } from '../../sim/engine/index.ts';
import type { Invariant, Protocol } from '../../sim/engine/index.ts';
import { failureOf, searchOf } from '../../sim/pipeline/index.ts';
import { subject, type Subject, type SubjectInput } from '../../sim/load/run/subject.ts';
import { strategies, explore, only, randomWalk, SearchContext } from '../../sim/search/index.ts';
import { scheduleOf, shrink, variantOf, worldsOf } from '../../sim/shrink/steps/index.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';

interface State {
  sent: number;
  heard: number[];
}

type Numbered = { readonly type: 'Number'; readonly value: number };

/** n1 sends 1, 2, 3, … to n2, faster than the latency varies. */
const protocol: Protocol<State, Numbered, 'count', unknown> = {
  name: 'counter',
  paper: 'a test',
  durable: ['sent'],
  start(durable, _options, effects) {
    if (effects.self === 'n1') effects.setTimer('count', 1, 5);
    return { sent: 0, ...durable, heard: [] };
  },
  onMessage: {
    Number(state, _from, { value }) {
      state.heard = [...state.heard.slice(-3), value];
    },
  },
  onTimer: {
    count(state, effects) {
      state.sent += 1;
      effects.persist();
      effects.send('n2', { type: 'Number', value: state.sent });
      effects.setTimer('count', 1, 5);
    },
  },
  onRequest() {},
  observe: () => ({
    role: 'node',
    epoch: 0,
    leads: false,
    leader: null,
    decided: 0,
    applied: 0,
    log: null,
  }),
};

function heardIn({ nodes }: { readonly nodes: readonly { readonly state: unknown }[] }): number[] {
  return (nodes[1]?.state as State | null)?.heard ?? [];
}

/** `isBroken` sees the last numbers that n2 has received. */
function counter(
  isBroken: (heard: readonly number[]) => boolean,
  scenario: Partial<SubjectInput>,
): Subject {
  const invariant: Invariant = {
    id: 'counter/heard',
    title: 'n2 receives what the test expects',
    source: 'a test',
    create: () => ({
      afterEvent: (view) => (isBroken(heardIn(view)) ? { message: 'broken', facts: [] } : null),
      fork() {
        return this;
      },
    }),
  };
  const base = { protocol: './counter.ts', cluster_config: { nodes: 2 }, duration: '100ms' };
  return subject({ ...base, ...scenario }, { protocol, invariants: [invariant] });
}

const fifo = { network_assumptions: { fifo: true } };

/** A duplicate counts, too. */
const isOutOfOrder = (heard: readonly number[]) =>
  heard.some((value, i) => value <= (heard[i - 1] ?? 0));

describe.each(strategies)('$name', (strategy) => {
  const most = strategy.name === 'swarm' ? 12 : 100;
  /** For the searches that find nothing, and so do not end early. */
  const clean = amount(most / 12, most);
  const options = { seed: '1', portfolio: only(strategy) };

  slow('reorders or duplicates messages between nodes only without fifo', () => {
    const search = (scenario: Partial<SubjectInput>, runs: number) =>
      explore(searchOf(counter(isOutOfOrder, scenario), options), { runs }).found;
    expect(search(fifo, Math.ceil(clean))).toBeNull();
    // attack delivers in order if one message is sent at a time and every quorum has both nodes.
    expect(search({}, most) !== null).toBe(strategy.name !== 'attack');
  });

  slow('keeps the links of clients in order, and finds nothing wrong with Raft', () => {
    const raft = subject({
      protocol: 'raft',
      cluster_config: { nodes: 3 },
      workload: { clients: 2 },
      ...fifo,
    });
    const { makeWorld, scope, seed } = searchOf(raft, options);
    const player = strategy.begin(new SearchContext(makeWorld, scope, seed));
    const kinds = new Set<EventKind>([EventKind.message, EventKind.request, EventKind.response]);
    const seen = { deliveries: 0, late: 0 };
    // On a FIFO link, each message is due later than the one that was sent before it.
    const watch = (world: World) => {
      const lastDue = new Map<string, number>();
      world.observer = {
        afterEvent(_world, { event: { kind, from, actor, at } }) {
          if (!kinds.has(kind) || from < 0) return;
          seen.deliveries++;
          if (at <= (lastDue.get(`${from} ${actor}`) ?? -1)) seen.late++;
          lastDue.set(`${from} ${actor}`, at);
        },
      };
    };
    for (let i = 0; i < clean / 4; i++) expect(player.run(i, watch).violation).toBeNull();
    expect(seen.late).toBe(0);
    expect(seen.deliveries).toBeGreaterThan(0);
  });
});

/** What n2 has received last, after the schedule and the rest of the run. */
function heardAfter(scenario: Partial<SubjectInput>): number[] {
  const { world: config, prefix, continues, limits } = counter(() => false, scenario).prepare('1');
  const world = new World(config, timed);
  expect(runPrefix(world, prefix)).toBeNull();
  if (continues) run(world, limits);
  return heardIn(world);
}

test('the shrunk run and its schedule keep the order', () => {
  const open = counter((heard) => heard.length === 4, fifo);
  const search = searchOf(open, { seed: '1', portfolio: only(randomWalk) });
  const { found } = explore(search, { runs: 100 });
  if (found === null) throw new Error('no run delivers four messages');
  const { subject: tuned, seed, steps, violation } = failureOf(open, found);
  const { world: config } = tuned.prepare(seed);
  const makeWorld = worldsOf(config);
  const shrunk = shrink({ steps, violation, makeWorld, variant: variantOf(config) });
  if (shrunk === null) throw new Error('the run was not reproduced');
  const schedule = [...(scheduleOf(makeWorld(shrunk.variant) as World, shrunk.steps) ?? [])];
  const saved = { ...fifo, disk: { sync_ms: 0 }, schedule, after_schedule: 'stop' } as const;
  expect(heardAfter(saved)).toEqual([1, 2, 3, 4]);
});

describe('a schedule', () => {
  const sendTwo = ['fire n1 count', 'fire n1 count'];
  const scripted = (steps: readonly string[]): Partial<SubjectInput> => ({
    disk: { sync_ms: 0 },
    schedule: [...sendTwo, ...steps, 'crash n1'],
  });

  test.each([
    ['delivers the second message first', ['deliver n2<-n1 Number value=2'], [2], [2, 1]],
    ['holds the first message', ['hold n2<-n1 Number', 'crash n1', 'run 50ms'], [2], [2, 1]],
  ])('that %s loses the first one on a FIFO link', (_what, steps, ordered, free) => {
    expect(heardAfter({ ...scripted(steps), ...fifo })).toEqual(ordered);
    expect(heardAfter(scripted(steps))).toEqual(free);
  });

  test('cannot duplicate a message on a FIFO link', () => {
    const steps = scripted(['duplicate n2<-n1 Number']);
    expect(heardAfter({ ...steps, ...fifo })).toEqual([1, 2]);
    expect(heardAfter(steps)).toHaveLength(3);
  });

  test("leaves the scenario's own duplicates in place, each next to its original", () => {
    const network = { network_assumptions: { fifo: true, duplicate: 1 } };
    expect(heardAfter({ ...scripted([]), ...network })).toEqual([1, 1, 2, 2]);
  });
});
