/** Simplified variants of a subject: fewer nodes and clients, fewer link faults, faster disks. */
import { timed, UnderSearch, World, type Observer, type Violation } from '../engine/index.ts';
import { StepNotes } from '../search/index.ts';
import { impliedSections, liarsIn, mayLie, removing, setting } from '../scenario/index.ts';
import type { Edit, Prepared, Scenario } from '../scenario/index.ts';
import type { WrittenStep } from '../faults/index.ts';
import { shrunkEdits, type Variant } from '../shrink/steps/index.ts';
import { withFaultsGoingOn, type Step } from '../trace/index.ts';
import { perSubject, tryChanged, type Subject } from '../load/run/index.ts';

/** What a variant's scenario expects: this violation, or nothing. */
type Expected = Pick<Violation, 'invariant'> | null;

/** The edits for a scenario that performs the steps in the variant and stops. */
export function variantEdits(
  subject: Subject,
  variant: Variant,
  expected: Expected,
  schedule: readonly WrittenStep[],
  seed: string,
): Edit[] {
  const invariant = expected?.invariant ?? '';
  const { scenario } = subject;
  const foundIn = { ...variant, nodes: scenario.cluster_config.nodes };
  const known = subject.prepare(seed).world.invariants.some(({ id }) => id === invariant);
  const edits = [
    ...withoutNodes(scenario, variant.nodes),
    ...withNamedByzantineNodes(scenario),
    ...shrunkEdits({ variant, foundIn, violation: { invariant } }, schedule, seed),
    ...removing(...impliedSections(scenario)),
    // A handler that throws violates an invariant that a scenario cannot name.
    ...(known ? [] : setting({ expect: expected === null ? 'holds' : 'violates' })),
  ];
  // The clients of an adapter's workload are nodes, so every variant has them.
  return scenario.adapter_workload ? edits.filter(({ path }) => path[0] !== 'workload') : edits;
}

/** Removes the initial disk contents of the removed nodes. */
function withoutNodes({ initial = {} }: Scenario, nodes: number): Edit[] {
  const gone = Object.keys(initial).filter((node) => Number(node.slice(1)) > nodes);
  return gone.map((node) => ({ path: ['initial', node], value: undefined }));
}

/** Names the Byzantine nodes explicitly, because the timeline that names them is removed. */
export function withNamedByzantineNodes(scenario: Scenario): Edit[] {
  const isNamed = scenario.faults.some(({ byzantine }) => byzantine !== undefined);
  const { named, drawn } = liarsIn(scenario);
  if (!isNamed || drawn > 0) return [];
  return [{ path: ['network_assumptions', 'byzantine'], value: named }];
}

/** A smaller cluster tolerates fewer Byzantine nodes, so it would test a different claim. */
function changesTolerance({ scenario }: Subject, { nodes }: Variant): boolean {
  const { network_assumptions: network, cluster_config: cluster } = scenario;
  return mayLie(network) && !scenario.beyond_tolerance && nodes !== cluster.nodes;
}

/** With fewer acceptors, the same `initial` would have chosen other values. */
function changesAcceptors({ scenario }: Subject, { nodes }: Variant): boolean {
  const hasAccepted = Object.values(scenario.initial ?? {}).some((node) => 'accepted' in node);
  return hasAccepted && nodes !== scenario.cluster_config.nodes;
}

/** Whether the variant differs in a section that cannot be written. */
function changesImplied({ scenario }: Subject, { clients, weather }: Variant): boolean {
  const implied = impliedSections(scenario);
  if (implied.includes('workload') && clients !== scenario.workload?.clients) return true;
  return implied.includes('network_assumptions') && weather === 'doubled';
}

/** Null if its scenario is invalid, for example because a mutant needs more nodes. */
const variantOfSubject = perSubject((subject, variant: Variant, expected: Expected) =>
  tryChanged(subject, variantEdits(subject, variant, expected, [], 'variant')),
);

/** A world of the variant before its first event; null when there is no such variant. */
export function variantWorld(
  subject: Subject,
  variant: Variant,
  seed: string,
  violation: Expected,
  observer: Observer | null = null,
  isPunctual = false,
): World | null {
  if (changesTolerance(subject, variant) || changesImplied(subject, variant)) return null;
  if (changesAcceptors(subject, variant)) return null;
  const found = variantOfSubject(subject, variant, violation && { invariant: violation.invariant });
  if (found === null) return null;
  const prepared = found.prepare(seed);
  const world = readyWorld(isPunctual ? punctual(prepared) : prepared, observer);
  // As in a search, idle time alone must not count as a liveness violation.
  world.director = new UnderSearch(world.director);
  return world;
}

/** No event may overtake one that is due earlier. */
export function punctual(prepared: Prepared): Prepared {
  const { world } = prepared;
  return { ...prepared, world: { ...world, pausable: world.pausable ?? [] } };
}

/** A world before its first step. A run in any order begins when the programs are ready. */
export function readyWorld(prepared: Prepared, observer: Observer | null = null): World {
  if (prepared.scenario.slow_nodes !== true) return new World(prepared.world, timed, observer);
  const world = new World(prepared.world, timed);
  prepared.entry.awaitReady?.(world);
  world.observer = observer;
  return world;
}

/** The events that `readyWorld` has performed. */
export function startupOf(subject: Subject, seed: string): readonly Step[] {
  if (subject.scenario.slow_nodes !== true) return [];
  const { world: config, entry } = subject.prepare(seed);
  const [world, notes] = [new World(config, timed), new StepNotes()];
  notes.watch(world);
  entry.awaitReady?.(world);
  return notes.steps.map(withFaultsGoingOn);
}
