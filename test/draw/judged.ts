/**
 * "Holds" means judged. In each of these drawn worlds an invariant cannot rightly hold, so it must
 * fail or say that it is untested.
 */
import * as fc from 'fast-check';
import { isEventual, type AnyProtocol } from '../../sim/engine/index.ts';
import { catalogue, mutantScenario, withEntry } from '../../sim/load/registry/index.ts';
import { subjectOf, type Subject } from '../../sim/load/run/index.ts';
import { factsOf, promisesOf } from '../../sim/scenario/index.ts';
import type { MutantEntry, ProtocolEntry } from '../../sim/scenario/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { clustersOf } from './clusters.ts';
import { NEED_NO_MESSAGE, NEED_NO_REQUEST, SEE_THE_START } from './subjects.ts';
import type { Keys } from './mostly.ts';
import { clusterOf } from './options.ts';
import { holdingIn } from './promised.ts';
import { valid } from './valid.ts';
import { opened } from './worlds.ts';

const MOST_EVENTS = 20_000;
/** A bug is taken to happen in every run if it does with each of these seeds. */
const SEEDS = ['1', '2', '3', '4'];

function holdingAfter(subject: Subject, seed: string): string[] {
  const { world, reason } = runScenario(subject.prepare(seed));
  return reason === 'events' ? [] : holdingIn(world);
}

/** A valid scenario with a drawn cluster. `keysIn` may replace its keys. */
function drawnWith(
  entry: ProtocolEntry,
  fewestNodes: number,
  seed: number,
  keysIn: (cluster: Subject) => Keys,
): Subject {
  const worlds = clustersOf(entry, fewestNodes).map((keys) => {
    const cluster = opened({ ...keys, options: {}, retry: {} }, 'search');
    const own = cluster && keysIn(cluster.subject);
    return own && opened({ ...keys, retry: {}, max_events: MOST_EVENTS, ...own }, 'search');
  });
  const validWorlds = valid(worlds, `world of ${entry.name}`);
  const [world] = fc.sample(validWorlds, { seed, numRuns: 1, unbiased: true });
  const { text, file } = (world as NonNullable<typeof world>).subject;
  return subjectOf(text, file, withEntry(catalogue, entry));
}

function alarms(ids: readonly string[], why: string, subject: Subject): string[] {
  return ids.length === 0 ? [] : [`${ids.join(', ')} held, although ${why}\n${subject.text}`];
}

/** The scenario of `schism mutants` on other nodes, links and disks. Its own needs are kept. */
function mutantWorld(
  entry: ProtocolEntry,
  mutant: MutantEntry,
  seed: number,
  more: (cluster: Subject) => Keys,
): Subject {
  const { cluster_config, network_assumptions, disk, ...own } = mutantScenario(mutant, entry);
  return drawnWith(entry, cluster_config.nodes, seed, (cluster) => {
    const { scenario } = cluster;
    const { latency_ms, shape, fifo } = scenario.network_assumptions;
    // No message overtakes another on FIFO links, with a fixed latency, or behind a slow disk.
    const needsReordering = mutant.needs.includes('reorder');
    const order = needsReordering ? {} : { shape, fifo };
    return {
      ...own,
      cluster_config: { nodes: scenario.cluster_config.nodes },
      network_assumptions: { latency_ms, ...order, ...network_assumptions },
      ...((needsReordering || disk?.sync_ms !== 0) && { disk }),
      ...more(cluster),
    };
  });
}

/** No node gets beyond its start, or none gets a request, so the mutant's subject never appears. */
export function withoutSubject(entry: ProtocolEntry, mutant: MutantEntry, seed: number): string[] {
  const known = [...entry.invariants, ...(entry.unpromised ?? [])];
  const invariants = mutant.violates.filter((id) => known.some((one) => one.id === id));
  if (invariants.length === 0) return [];
  const idle = { invariants, workload: { clients: 0 } };
  const unasked = mutantWorld(entry, mutant, seed, () => idle);
  const down = mutantWorld(entry, mutant, seed, ({ scenario }) => ({
    ...idle,
    faults: [{ at: '0s', crash: clusterOf(scenario).nodes }],
  }));
  const wrongIn = (subject: Subject, exempt: readonly string[]): string[] =>
    holdingAfter(subject, '1').filter((id) => !exempt.some((start) => id.startsWith(start)));
  return [
    ...alarms(wrongIn(down, SEE_THE_START), 'all nodes were down from the start', down),
    ...alarms(wrongIn(unasked, [...SEE_THE_START, ...NEED_NO_REQUEST]), 'no request came', unasked),
  ];
}

const constantBugs = new Map<string, boolean>();

/** Whether the bug needs no fault and no rare order: its own scenario fails in every plain run. */
export function happensAlways(mutant: MutantEntry): boolean {
  if (!constantBugs.has(mutant.id)) {
    const entry = catalogue.protocols.get(mutant.protocol) as ProtocolEntry;
    const own = { ...mutantScenario(mutant, entry), max_events: MOST_EVENTS };
    const subject = opened(own, 'search')?.subject as Subject;
    const fails = (seed: string): boolean =>
      mutant.violates.includes(runScenario(subject.prepare(seed)).violation?.invariant ?? '');
    constantBugs.set(mutant.id, SEEDS.every(fails));
  }
  return constantBugs.get(mutant.id) === true;
}

/** Such a bug happens in other clusters too, so its invariants cannot hold in all runs. */
export function withConstantBug(entry: ProtocolEntry, mutant: MutantEntry, seed: number): string[] {
  if (!happensAlways(mutant)) return [];
  const { cluster_config } = mutantScenario(mutant, entry);
  // An order that is usual among its own nodes may be rare among more.
  const size = mutant.needs.includes('reorder') ? { cluster_config } : {};
  const subject = mutantWorld(entry, mutant, seed, () => size);
  const checked = subject.prepare('1').world.invariants.map(({ id }) => id);
  const ids = mutant.violates.filter((id) => checked.includes(id));
  const allHold = (runSeed: string): boolean => {
    const holding = holdingAfter(subject, runSeed);
    return ids.every((id) => holding.includes(id));
  };
  const why = `the bug of ${mutant.id} happens in every run`;
  return SEEDS.every(allHold) ? alarms(ids, why, subject) : [];
}

/** A mutant of every protocol: before the last fault, its nodes begin to ignore each other. */
export function withDeafNodes(entry: ProtocolEntry, seed: number): string[] {
  const own = [...entry.invariants, ...(entry.unpromised ?? [])];
  const ofProgress = own.filter(isEventual).filter(({ id }) => !NEED_NO_MESSAGE.includes(id));
  if (ofProgress.length === 0) return [];
  let isDeaf = false;
  const create = (ids: readonly string[]) => hearingUnless(() => isDeaf, entry.create(ids));
  const deaf = drawnWith({ ...entry, create }, 3, seed, ({ scenario }) => {
    const { latencyMs } = factsOf(scenario);
    const promised = promisesOf(entry, {}, factsOf(scenario)).invariants;
    const invariants = ofProgress.map(({ id }) => id).filter((id) => promised.includes(id));
    const after = (latencies: number): string => `${latencies * latencyMs}ms`;
    const operations = entry.operationsFor?.({}, []) ?? entry.operations ?? 'register';
    const arrivals = { kind: 'closed', pause_min: after(20), pause_max: after(40) };
    return {
      options: {},
      invariants: invariants.length > 0 ? invariants : ofProgress.map(({ id }) => id),
      workload: { clients: 3, operations, arrivals, limit: 20 },
      faults: [100, 150].map((latencies) => ({ at: after(latencies), heal: 'clocks' })),
      duration: `${30_000 + 1000 * latencyMs}ms`,
    };
  });
  const atFirstFault = { afterEvent() {}, onFault: () => void (isDeaf = true) };
  // A run that has met its limit of events counts too, since deaf nodes resend without end.
  const holding = holdingIn(runScenario(deaf.prepare('1'), { observers: [atFirstFault] }).world);
  const wrong = ofProgress.map(({ id }) => id).filter((id) => holding.includes(id));
  return alarms(wrong, 'the nodes ignored each other from the first fault on', deaf);
}

function hearingUnless(isDeaf: () => boolean, protocol: AnyProtocol): AnyProtocol {
  const handlers = Object.entries(protocol.onMessage).map(([type, handle]) => [
    type,
    (...given: unknown[]) => isDeaf() || (handle as (...all: unknown[]) => void)(...given),
  ]);
  return { ...protocol, onMessage: Object.fromEntries(handlers) as AnyProtocol['onMessage'] };
}
