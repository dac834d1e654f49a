/** Simplified variants of a subject: fewer nodes and clients, fewer link faults, faster disks. */
import { timed, World, type Observer, type Violation, type WorldConfig } from '../engine/index.ts';
import { StepNotes, UnderSearch } from '../search/index.ts';
import { editScenario, liarsIn, mayLie, type Edit, type Scenario } from '../scenario/index.ts';
import type { Prepared } from '../scenario/index.ts';
import type { WrittenStep } from '../faults/index.ts';
import { shrunkScenario, type Variant } from '../search/shrink/index.ts';
import type { Step } from '../trace/index.ts';
import { trySubject, type Subject } from '../load/run/index.ts';

/** What a variant's scenario expects: this violation, or nothing. */
type Expected = Pick<Violation, 'invariant'> | null;

/** The text of a scenario that performs the steps in the variant and stops. */
export function variantText(
  subject: Subject,
  variant: Variant,
  expected: Expected,
  schedule: readonly WrittenStep[],
  seed: string,
): string {
  const invariant = expected?.invariant ?? '';
  const whole = editScenario(subject.text, [
    ...withoutNodes(subject.scenario, variant.nodes),
    ...withNamedByzantineNodes(subject.scenario),
  ]);
  const foundIn = { ...variant, nodes: subject.scenario.cluster_config.nodes };
  const shrunk = { variant, foundIn, violation: { invariant } };
  const implied = subject.scenario.maelstrom ? ['workload', 'network_assumptions'] : [];
  const text = editScenario(
    shrunkScenario(whole, shrunk, schedule, seed),
    implied.map((key) => ({ path: [key], value: undefined })),
  );
  const known = subject.prepare(seed).world.invariants.some(({ id }) => id === invariant);
  if (known) return text;
  // A handler that throws violates an invariant that a scenario cannot name.
  return editScenario(text, [
    { path: ['expect'], value: expected === null ? 'holds' : 'violates' },
  ]);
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

/** A `maelstrom` section implies the clients and the network, and they cannot be written. */
function changesImplied({ scenario }: Subject, { clients, weather }: Variant): boolean {
  const isOther = clients !== scenario.workload?.clients || weather === 'doubled';
  return scenario.maelstrom !== undefined && isOther;
}

/** A cache by variant and expectation. Null marks an invalid scenario. */
const made = new WeakMap<Subject, Map<string, Subject | null>>();

/**
 * Builds the variant from scenario text, so that the shrunk scenario is exactly the saved one.
 * Returns null if that text is invalid, for example because a mutant needs more nodes.
 */
function variantOfSubject(subject: Subject, variant: Variant, expected: Expected): Subject | null {
  const known = made.get(subject) ?? new Map<string, Subject | null>();
  made.set(subject, known);
  const key = `${JSON.stringify(variant)} ${expected?.invariant}`;
  let found = known.get(key);
  if (found === undefined) {
    const text = variantText(subject, variant, expected, [], 'variant');
    const parsed = trySubject(text, subject.file, subject.catalogue);
    found = typeof parsed === 'string' ? null : parsed;
    known.set(key, found);
  }
  return found;
}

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
  const found = variantOfSubject(subject, variant, violation);
  if (found === null) return null;
  const prepared = found.prepare(seed);
  const config = isPunctual ? punctual(prepared.world) : prepared.world;
  const world = readyWorld({ ...prepared, world: config }, observer);
  // As in a search, idle time alone must not count as a liveness violation.
  world.director = new UnderSearch(world.director);
  return world;
}

/** No event may overtake one that is due earlier. */
export function punctual(config: WorldConfig): WorldConfig {
  return { ...config, pausable: config.pausable ?? [] };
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
  return notes.steps;
}
