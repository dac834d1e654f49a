/** The law of traces, for generated scenarios: every trace gives its own run, and no other. */
import * as fc from 'fast-check';
import { assert, expect, test } from 'vitest';
import { faultKinds } from '../../../sim/faults/index.ts';
import { subject, type Subject } from '../../../sim/load/run/index.ts';
import { recordWholeRun } from '../../../sim/play/play.ts';
import { answer } from '../../../sim/report/viewer/fork/fork.ts';
import { probe } from '../../../sim/report/viewer/fork/probe.ts';
import { VERBS } from '../../../sim/scenario/schema/script-grammar.ts';
import { followPrepared, replayPrepared } from '../../../sim/trace/index.ts';
import type { Trace, TraceEvent } from '../../../sim/trace/index.ts';
import { amount } from '../../helpers/amount.ts';
import { faultOfKind, faults, verbsOfFaults, type Kind } from './faults.ts';
import { asWish, plans, scenarioOf, wishes, type Plan, type Wish } from './scenarios.ts';

let probes = 0;

/** Records the scenario's run, and checks every law on its trace. `pick` chooses what to change. */
function checkLaws(scenario: Subject, seed: string, pick: number): Trace {
  const trace = recordWholeRun(scenario, seed)?.trace;
  assert(trace?.footer);
  const { header, start, events } = trace;
  const { hash, violation } = trace.footer;
  const replay = (given: Trace) => replayPrepared(given, scenario.prepare(seed));
  expect(replay(trace), scenario.text).toMatchObject({ divergence: null, hash });

  const lenient = followPrepared(trace, scenario.prepare(seed));
  expect(lenient.followed, scenario.text).toMatchObject({ skipped: [], inexact: [] });
  expect(lenient.hash, scenario.text).toBe(hash);
  expect(lenient.world.violation?.invariant, scenario.text).toBe(violation?.invariant);

  const step = events.length - 1;
  const request = {
    type: 'probe',
    run: ++probes,
    shown: [],
    header,
    start,
    events,
    step,
  } as const;
  expect(probe(request), scenario.text).toMatchObject({ now: events[step]?.at ?? 0 });
  const half = events.length >> 1;
  const parts = { before: events.slice(0, half), after: events.slice(half) };
  const fork = answer(
    { type: 'fork', header, start, ...parts, edits: [], onward: 'follow' },
    header.engine,
  );
  if (scenario.scenario.after_schedule === 'stop' && scenario.scenario.schedule.length > 0)
    expect(fork, scenario.text).toMatchObject({ hash });

  const changing = (all: readonly TraceEvent[], change: (event: TraceEvent) => object): void => {
    const event = all[pick % all.length];
    if (event === undefined) return;
    const changed = events.with(event.index, { ...event, ...change(event) });
    const { divergence } = replay({ ...trace, events: changed });
    expect(divergence?.index, scenario.text).toBe(event.index);
  };
  // The time of a late event or an injected fault is an input. The file's hash guards it.
  const punctual = events.filter(({ late, kind }) => late === undefined && kind !== 'fault');
  changing(punctual, ({ at }) => ({ at: at + 1 }));
  const messages = events.filter(({ kind }) => kind === 'message');
  changing(messages, ({ content = 0 }) => ({ content: (content ^ 1) >>> 0 }));
  return trace;
}

const seeds = amount([1], [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);

test.each(seeds)('generated scenarios obey the law (seed %i)', { timeout: 600_000 }, (seed) => {
  const property = fc.property(plans, fc.nat(), (plan, pick) => {
    checkLaws(scenarioOf(plan), String(plan.seed), pick);
  });
  fc.assert(property, { seed, numRuns: amount(20, 100), endOnFailure: true, unbiased: true });
});

test('the generator has every verb and every kind of fault', () => {
  // Only the `for` of a timeline makes the fault `end`.
  const generated = [...Object.keys(faults), ...Object.keys(verbsOfFaults), 'end'];
  expect(generated.toSorted()).toEqual(Object.keys(faultKinds).toSorted());
  expect(VERBS.filter((verb) => !(verb in wishes) && !(verb in faults))).toEqual([]);
});

const sample = <Value>(arbitrary: fc.Arbitrary<Value>, seed: number) =>
  fc.sample(arbitrary, { seed, numRuns: 1 })[0] as Value;

/** A short run in which a Byzantine node sends messages, `step` follows, and time passes. */
function planWith(step: Wish, seed: number): Plan {
  const before = [{ step: 'fire n2 election' }, { step: 'run 1ms' }];
  const after = [{ step: 'skip 30ms' }, { step: 'run 200ms' }];
  const calm = { fifo: false, loss: 0, duplicate: 0, partition_probability: 0 } as const;
  return {
    ...sample(plans, seed),
    protocol: 'raft',
    syncMs: 0,
    network: calm,
    hasLiar: true,
    randomFaults: [],
    timeline: [],
    wishes: [...before, step, ...after],
    after: 'stop',
  };
}

/** No built-in protocol has a second version. */
const UNUSED_KINDS = ['upgrade'];

test.each(Object.keys(faults).filter((kind) => !UNUSED_KINDS.includes(kind)) as Kind[])(
  'the fault %s is performed, and obeys the law (seed 1)',
  (kind) => {
    const plan = planWith(asWish(sample(faultOfKind(kind), 1)), 1);
    const { events } = checkLaws(scenarioOf(plan), String(plan.seed), 7);
    expect(events.map(({ stem }) => stem)).toContain(`fault ${kind}`);
  },
);

test.each(Object.entries(wishes))(
  'the verb %s is written, and obeys the law (seed 1)',
  (_verb, wish) => {
    const plan = planWith(sample(wish, 1), 1);
    const scenario = scenarioOf(plan);
    expect(scenario.scenario.schedule).toHaveLength(plan.wishes.length);
    checkLaws(scenario, String(plan.seed), 7);
  },
);

test('on an ordered link, the trace says which of two equal messages has arrived', () => {
  const scenario = subject({
    protocol: 'raft',
    cluster_config: { nodes: 3 },
    disk: { sync_ms: 0 },
    network_assumptions: { fifo: true },
    schedule: [
      'fire n1 election',
      'run 100ms',
      'fire n1 heartbeat',
      'hold n2<-n1 AppendEntries',
      'run 100ms',
    ],
    after_schedule: 'stop',
  });
  const { events } = checkLaws(scenario, '1', 0);
  expect(events.filter(({ nth }) => nth === 1)).toMatchObject([{ stem: 'n2<-n1 AppendEntries' }]);
});
