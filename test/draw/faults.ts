/** Draws the faults that a cluster tolerates, in each form that a scenario has. */
import * as fc from 'fast-check';
import { drawTimeline, faultNames, ordinaryFaults, planParts } from '../../sim/faults/index.ts';
import { processParts, rowOf } from '../../sim/faults/index.ts';
import type { Fault, FaultName } from '../../sim/faults/index.ts';
import { factsOf, resolveFaults, untoleratedFaults, writeEntry } from '../../sim/scenario/index.ts';
import { toleratedExtraFaults } from '../../sim/scenario/index.ts';
import type { ProtocolEntry, Scenario } from '../../sim/scenario/index.ts';
import { Rng } from '../../sim/search/rng.ts';
import { anyFault, LIAR } from '../trace/law/faults.ts';
import { burstsOf } from './bursts.ts';
import { mostly, oneIn, type Keys } from './mostly.ts';
import { clusterOf } from './options.ts';
import { requestsOf } from './requests.ts';

const { constant, constantFrom, record } = fc;

/** A cluster, and what may happen to it. */
interface Exposed {
  readonly entry: ProtocolEntry;
  readonly scenario: Scenario;
  readonly tolerated: readonly FaultName[];
}

interface Timed {
  readonly fault: Fault;
  readonly atUs: number;
  readonly forUs?: number | undefined;
}

export interface DrawnFaults {
  /** The keys that have the faults. Without any, a search has its own, and a run has none. */
  readonly keys: Keys;
  /** The keys of `network_assumptions`. */
  readonly network: Keys;
  /** Whether a clock may jump by more than seconds. */
  readonly hasWideSteps: boolean;
}

export function faultsOf(entry: ProtocolEntry, scenario: Scenario): fc.Arbitrary<DrawnFaults> {
  const untolerated = untoleratedFaults(entry, scenario.options, factsOf(scenario));
  const tolerated = faultNames.filter((name) => !untolerated.includes(name));
  const exposed = { entry, scenario, tolerated };
  const rate = (name: FaultName, ...rates: number[]): fc.Arbitrary<number> =>
    tolerated.includes(name) ? mostly(0, ...rates) : constant(0);
  return record({
    keys: fc.oneof(
      { weight: 4, arbitrary: constant({}) },
      { weight: 3, arbitrary: models(exposed) },
      { weight: 3, arbitrary: timelines(exposed) },
      { weight: 1, arbitrary: randomFaults(exposed) },
      { weight: 2, arbitrary: schedules(exposed) },
      { weight: 2, arbitrary: lastingCrashes(exposed) },
      { weight: 2, arbitrary: burstsOf(scenario, tolerated) },
    ),
    network: record({
      loss: rate('loss', 0, 0.02, 0.1),
      duplicate: rate('duplicate', 0, 0.05, 0.2),
      partition_probability: rate('partition', 0, 0, 0.2),
    }),
  }).map((faults) => ({ ...faults, hasWideSteps: hasWideSteps(faults.keys) }));
}

/** Half of the searches have `extra_faults`. Wide steps of clocks would need longer sessions. */
export function extraFaultsOf(entry: ProtocolEntry, scenario: Scenario): fc.Arbitrary<Keys> {
  const { options, mutants } = scenario;
  const kinds = toleratedExtraFaults(entry, options, factsOf(scenario), mutants).filter(
    (kind) => !['clock-bump', 'clock-strobe', 'destroy'].includes(kind),
  );
  const own = kinds.filter((kind) => kind === 'cut-broadcast' || kind === 'lasting-cut');
  const drawn = fc.tuple(fc.subarray(own), fc.subarray(kinds, { maxLength: 2 }));
  return fc.oneof(
    constant({}),
    drawn.map((parts) => ({ extra_faults: [...new Set(parts.flat())] })),
  );
}

function hasWideSteps({ faults = [] }: Keys): boolean {
  return (faults as readonly (string | object)[]).some((one) =>
    typeof one === 'string' ? one === 'clock-bump' || one === 'clock-strobe' : 'clock-step' in one,
  );
}

/** Those of the tolerated kinds that can hit a protocol on these nodes. */
function possible({ scenario, tolerated }: Exposed): FaultName[] {
  const { model } = resolveFaults([...tolerated], { nodes: scenario.cluster_config.nodes });
  return Object.keys(model) as FaultName[];
}

function someKinds(exposed: Exposed): fc.Arbitrary<FaultName[]> {
  const kinds = possible(exposed);
  return fc.subarray(kinds, { minLength: 1, maxLength: Math.min(8, kinds.length) });
}

function models(exposed: Exposed): fc.Arbitrary<Keys> {
  return record({ faults: someKinds(exposed) });
}

function randomFaults(exposed: Exposed): fc.Arbitrary<Keys> {
  const { scenario, tolerated } = exposed;
  const parts = [...planParts, ...processParts].filter((part) =>
    ordinaryFaults(scenario.cluster_config.nodes, [part], 1).every(({ fault }) =>
      isAllowed(fault, exposed),
    ),
  );
  const kinds = [
    ...parts,
    ...(tolerated.includes('partition') ? ['partitions'] : []),
    ...(scenario.network_assumptions.byzantine === false ? [] : ['byzantine']),
  ];
  const every = constantFrom('1s', '2s', '5s');
  return record({ random_faults: record({ kinds: fc.subarray(kinds, { minLength: 1 }), every }) });
}

/** Faults and requests at given times. They begin within the shortest run. */
function timelines(exposed: Exposed): fc.Arbitrary<Keys> {
  const { latencyMs } = clusterOf(exposed.scenario);
  return constantFrom(100 * latencyMs, 3000, 5000)
    .chain((withinMs) =>
      fc.tuple(
        asOfModels(exposed, 1000 * withinMs),
        fc.array(timed(writtenFaults(exposed), withinMs), { maxLength: 4 }),
        fc.array(timed(requestsOf(exposed.entry, exposed.scenario), withinMs), { maxLength: 10 }),
        outage(exposed, withinMs),
      ),
    )
    .map((parts) => ({ faults: parts.flat().flatMap(entryOf) }));
}

/** One node or a minority stays down. Another may be away for a while, and requests may follow. */
function lastingCrashes(exposed: Exposed): fc.Arbitrary<Keys> {
  const { nodes, latencyMs } = clusterOf(exposed.scenario);
  if (nodes.length < 2 || !exposed.tolerated.includes('crash')) return constant({});
  const withinMs = 100 * latencyMs;
  const maxLength = Math.max(1, Math.floor((nodes.length - 1) / 2));
  const crashes = (most: number): fc.Arbitrary<Timed> =>
    timed(
      fc
        .subarray([...nodes], { minLength: 1, maxLength: most })
        .map((some): Fault => ({ kind: 'crash', nodes: some })),
      withinMs,
    );
  return record({
    dead: crashes(maxLength),
    away: fc.array(crashes(1), { maxLength: 1 }),
    requests: fc.array(timed(requestsOf(exposed.entry, exposed.scenario), withinMs), {
      maxLength: 4,
    }),
  }).map(({ dead: { forUs: _forUs, ...dead }, away, requests }) => ({
    faults: [dead, ...away, ...requests].flatMap(entryOf),
  }));
}

/** The faults that a search would draw. They include any kind that is added later. */
function asOfModels(exposed: Exposed, withinUs: number): fc.Arbitrary<Timed[]> {
  const { nodes } = clusterOf(exposed.scenario);
  return fc.tuple(someKinds(exposed), fc.integer()).map(([kinds, seed]) => {
    const rng = new Rng(seed);
    const model = Object.fromEntries(kinds.map((kind) => [kind, nodes]));
    return drawTimeline(model, nodes, withinUs, (bound) => rng.below(bound));
  });
}

/** In one timeline of three, all nodes are down at once. */
function outage({ scenario }: Exposed, withinMs: number): fc.Arbitrary<Timed[]> {
  const crash = constant<Fault>({ kind: 'crash', nodes: clusterOf(scenario).nodes });
  return fc.tuple(timed(crash, withinMs), oneIn(3)).map(([one, isDown]) => (isDown ? [one] : []));
}

/** One fault in five never ends. */
function timed(faults: fc.Arbitrary<Fault>, withinMs: number): fc.Arbitrary<Timed> {
  const times = fc.integer({ min: 1, max: withinMs }).map((ms) => 1000 * ms);
  return record({ fault: faults, atUs: times, forUs: times, lasts: oneIn(5) }).map(
    ({ lasts, forUs, ...rest }) => (lasts || !canEnd(rest.fault) ? rest : { ...rest, forUs }),
  );
}

/** With an end, `destroy` is a wipe. */
function canEnd(fault: Fault): boolean {
  return fault.kind !== 'destroy' && (rowOf(fault.kind)?.ends ?? null) !== null;
}

function entryOf({ fault, atUs, forUs }: Timed): object[] {
  const entry = writeEntry(fault, atUs, forUs);
  return entry === null ? [] : [entry];
}

/** The forms that only users write, such as roles, rings and heals, with this cluster's names. */
function writtenFaults(exposed: Exposed): fc.Arbitrary<Fault> {
  const { byzantine } = exposed.scenario.network_assumptions;
  const { nodes } = clusterOf(exposed.scenario);
  const [liar] = Array.isArray(byzantine) ? byzantine : [];
  return fc
    .tuple(anyFault, fc.shuffledSubarray([...nodes], { minLength: nodes.length }))
    .map(([fault, shuffled]) => {
      const isLie = rowOf(fault.kind)?.family === 'liars';
      const nameOf = (name: string): string =>
        (isLie && name === LIAR ? liar : shuffled[Number(name.slice(1)) - 1]) ?? MISSING;
      return JSON.stringify(fault).replaceAll(/\bn\d\b/g, nameOf);
    })
    .filter((text) => !text.includes(MISSING))
    .map((text) => JSON.parse(text) as Fault)
    .filter((fault) => isAllowed(fault, exposed));
}

const MISSING = 'no-such-node';

function isAllowed(fault: Fault, exposed: Exposed): boolean {
  if (fault.kind === 'region-partition' && !exposed.scenario.cluster_config.regions) return false;
  // Only `extra_faults` knows which protocols survive it.
  if (fault.kind === 'lasting-cut') return false;
  // Clients would read a value that their history lacks.
  if (fault.kind === 'request') return false;
  const name = nameInModels(fault);
  return name === null || possible(exposed).includes(name);
}

/** The kind of a fault model that covers this fault. Null for a repair or a lie. */
function nameInModels(fault: Fault): FaultName | null {
  if (rowOf(fault.kind)?.family === 'partitions') return 'partition';
  if (fault.kind === 'clock-step') return 'clock';
  if (fault.kind === 'failpoint') return 'crash';
  if (fault.kind !== 'disk') return faultNames.find((name) => name === fault.kind) ?? null;
  switch (fault.problem) {
    case 'lying-fsync':
    case 'corrupt-entry':
      return 'corrupt';
    case 'lose-unsynced':
      return 'crash';
    case 'torn-write':
      return 'torn-write';
    default:
      return 'disk';
  }
}

/** A script that skips time, which is a pause of all nodes. The run may end with it. */
function schedules(exposed: Exposed): fc.Arbitrary<Keys> {
  if (!exposed.tolerated.includes('pause')) return constant({});
  const { latencyMs } = clusterOf(exposed.scenario);
  const run = fc.integer({ min: 1, max: 100 }).map((times) => `run ${times * latencyMs}ms`);
  const fault = fc
    .oneof(writtenFaults(exposed), requestsOf(exposed.entry, exposed.scenario))
    .map((one) => withoutTime(writeEntry(one, 0)));
  return record({
    before: fc.array(fc.tuple(run, fault), { maxLength: 3 }),
    last: run,
    skippedMs: constantFrom(5 * latencyMs, 3000, 30_000, 100_000),
    after: fc.subarray(['heal all', `run ${20 * latencyMs}ms`]),
    after_schedule: constantFrom('continue', 'stop'),
  }).map(({ before, last, skippedMs, after, after_schedule }) => ({
    schedule: [...before.flat(), last, `skip ${skippedMs}ms`, ...after],
    after_schedule,
    duration: `${skippedMs + Math.max(10_000, 1000 * latencyMs)}ms`,
  }));
}

function withoutTime(entry: object | null): object {
  const { at: _at, ...step } = entry as { at: string };
  return step;
}
