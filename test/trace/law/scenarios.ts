/**
 * Generates scenarios with a timeline and a schedule. A step can name only a pending event, so a
 * plan has wishes, which become steps while a world performs them.
 */
import * as fc from 'fast-check';
import { byAge, eventIdentity, EventKind, eventLabel } from '../../../sim/engine/index.ts';
import { eventStem, mayHappen, timed, World } from '../../../sim/engine/index.ts';
import type { PendingEvent } from '../../../sim/engine/index.ts';
import { writeFault, type Fault, type WrittenStep } from '../../../sim/faults/index.ts';
import { subject, tryChanged, type Subject } from '../../../sim/load/run/index.ts';
import { scriptSteps, setting, writeEntry } from '../../../sim/scenario/index.ts';
import { anyFault, durationUs, LIAR } from './faults.ts';

const { constant, constantFrom, record } = fc;

const isTimer = ({ kind }: PendingEvent) => kind === EventKind.timer;
const isMessage = ({ kind }: PendingEvent) => kind === EventKind.message;

/** The verbs that name an event, with the events that each can name. `bare` is the name alone. */
const events = {
  deliver: isMessage,
  hold: isMessage,
  drop: isMessage,
  duplicate: isMessage,
  fire: isTimer,
  expire: isTimer,
  'cut-broadcast': isMessage,
  lie: (event: PendingEvent) => isMessage(event) && `n${event.from + 1}` === LIAR,
  bare: () => true,
};

export type Wish =
  | { readonly verb: keyof typeof events; readonly pick: number; readonly form: typeof eventStem }
  | { readonly step: WrittenStep };

const ms = (us: number) => `${us / 1000}ms`;
const naming = (verb: keyof typeof events): fc.Arbitrary<Wish> =>
  record({
    verb: constant(verb),
    pick: fc.nat(50),
    form: constantFrom(eventStem, eventLabel, eventIdentity),
  });
export const asWish = (fault: object): Wish => ({ step: writeFault(fault as Fault) });

const passingTime = {
  run: fc
    .oneof(durationUs.map(ms), constantFrom('until leader elected', 'until event 20'))
    .map((how) => ({ step: `run ${how}` })),
  skip: durationUs.map((us) => ({ step: `skip ${ms(us)}` })),
};

/** A wish for each verb that is no kind of fault. */
export const wishes: Record<string, fc.Arbitrary<Wish>> = {
  ...Object.fromEntries(Object.keys(events).map((verb) => [verb, naming(verb as 'hold')])),
  ...passingTime,
};

const wish = fc.oneof(
  { weight: 2, arbitrary: fc.oneof(...Object.values(wishes)) },
  { weight: 1, arbitrary: fc.oneof(passingTime.run, passingTime.skip) },
  { weight: 1, arbitrary: anyFault.map(asWish) },
);

const entry = record({
  fault: anyFault,
  atUs: durationUs.map((us) => 2 * us),
  forUs: fc.option(durationUs, { nil: undefined, freq: 2 }),
  when: fc.option(constantFrom('leader elected', 'decided 2', 'event 30'), { freq: 2 }),
});

const workload = record({
  clients: fc.integer({ min: 1, max: 2 }),
  operations: constantFrom('register', 'map', 'append', 'counter'),
  arrivals: constantFrom({ kind: 'closed' }, { kind: 'poisson', per_second: 20 }),
  limit: constant(12),
});

const RANDOM_FAULTS = ['partitions', 'crashes', 'pauses', 'clocks', 'messages', 'disks'];

export const plans = record({
  protocol: constantFrom('raft', 'multi-paxos', 'pbft'),
  seed: fc.nat(9999),
  costMs: constantFrom(0, 0, 1, 5),
  syncMs: constantFrom(0, 0.5, 20),
  network: record({
    fifo: fc.boolean(),
    loss: constantFrom(0, 0, 0.1),
    duplicate: constantFrom(0, 0, 0.2),
    partition_probability: constantFrom(0, 0, 0.3),
  }),
  hasLiar: constantFrom(false, false, true),
  workload: fc.option(workload, { freq: 2 }),
  randomFaults: fc.oneof(constant([]), fc.subarray(RANDOM_FAULTS)),
  timeline: fc.array(entry, { maxLength: 4 }),
  /** The schedule first injects the faults that the timeline has for later. */
  anticipates: constantFrom(false, false, false, true),
  wishes: fc.array(wish, { maxLength: 12, size: 'max' }),
  after: constantFrom('continue', 'continue', 'stop'),
});

export type Plan = typeof plans extends fc.Arbitrary<infer Value> ? Value : never;

const DURATION_US = 1_000_000;

/** The scenario of a plan, without the parts that its protocol does not allow. */
export function scenarioOf(plan: Plan): Subject {
  const { protocol, seed, costMs, syncMs, network, hasLiar, randomFaults, timeline } = plan;
  const cluster = { nodes: 4, regions: ['eu', 'us', 'eu', 'us'], message_cost_ms: costMs };
  let scenario = subject({
    protocol,
    seed,
    duration: ms(DURATION_US),
    // Copies of messages can multiply without end.
    max_events: 3000,
    cluster_config: cluster,
    disk: { sync_ms: syncMs },
    network_assumptions: { latency_ms: 10, ...(hasLiar && { byzantine: [LIAR] }) },
    ...(hasLiar && { beyond_tolerance: true }),
  });
  const add = (fields: Record<string, unknown>, ...path: string[]): boolean => {
    const changed = tryChanged(scenario, setting(fields, ...path));
    scenario = changed ?? scenario;
    return changed !== null;
  };
  add(network, 'network_assumptions');
  if (plan.workload !== null) add({ workload: plan.workload });
  if (randomFaults.length > 0) add({ random_faults: { kinds: randomFaults, every: '300ms' } });

  const faults: object[] = [];
  for (const { fault, atUs, forUs, when } of timeline) {
    // Not every kind of fault can have a duration.
    const forms = [forUs, undefined].map(
      (us) => writeEntry(fault as Fault, atUs, us) as { at: string },
    );
    const timedForms = forms.map(({ at, ...rest }) => (when ? { when, ...rest } : { at, ...rest }));
    const valid = timedForms.find((form) => add({ faults: [...faults, form] }));
    if (valid !== undefined) faults.push(valid);
  }

  const world = new World(scenario.prepare(String(seed)).world, timed);
  const anticipated = plan.anticipates ? timeline.map(({ fault }) => asWish(fault)) : [];
  const schedule: WrittenStep[] = [];
  for (const one of [...anticipated, ...plan.wishes]) {
    const step = world.violation === null ? stepFor(one, world) : null;
    const next = step && tryChanged(scenario, setting({ schedule: [step] }));
    if (!next) continue;
    const [perform] = scriptSteps(next.prepare(String(seed)).steps, DURATION_US);
    // A condition of `run until` may never come true.
    if (perform!(world) !== null) break;
    schedule.push(step);
  }
  if (schedule.length > 0 && !add({ schedule, after_schedule: plan.after }))
    throw new Error(`a generated schedule is invalid: ${JSON.stringify(schedule)}`);
  return scenario;
}

function stepFor(one: Wish, world: World): WrittenStep | null {
  if ('step' in one) return one.step;
  const { verb, pick, form } = one;
  const pending: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (mayHappen(world, event) && events[verb](event)) pending.push(event);
  });
  const event = pending.toSorted(byAge)[pick % pending.length];
  if (event === undefined) return null;
  if (verb === 'expire') return `expire ${eventStem(world, event)}`;
  if (verb === 'cut-broadcast') return `cut-broadcast ${world.nodeIds[event.from]} 1`;
  const name = form(world, event);
  if (verb === 'lie') return { lie: { message: name, silence: true } };
  return verb === 'bare' ? name : `${verb} ${name}`;
}
