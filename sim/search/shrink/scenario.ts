/**
 * Derives the scenario of a shrunk run from the original, without the parts that it does not need.
 */
import { editScenario, type Edit } from '../../scenario/index.ts';
import type { WrittenStep } from '../../faults/index.ts';
import type { Shrunk } from './shrink.ts';

/** The parts of a shrunk run that its scenario depends on. */
interface ShrunkSummary extends Pick<Shrunk, 'variant' | 'foundIn'> {
  readonly violation: { readonly invariant: string };
}

/**
 * Returns a scenario that performs the shrunk run and stops. `text` is a validated scenario, and
 * `seed` is the seed of the world in which the run was shrunk.
 */
export function shrunkScenario(
  text: string,
  { variant, foundIn, violation }: ShrunkSummary,
  schedule: readonly WrittenStep[],
  seed: string,
): string {
  const { nodes, clients, weather: links, instantDisk } = variant;
  const edits: Edit[] = [
    { path: ['cluster_config', 'nodes'], value: nodes },
    // The tolerance applied to the larger cluster.
    ...(nodes < foundIn.nodes
      ? [{ path: ['cluster_config', 'failure_tolerance'], value: undefined }]
      : []),
    ...(clients === 0
      ? gone('workload', 'consistency_requirement')
      : [{ path: ['workload', 'clients'], value: clients }]),
    ...(links === 'as configured' ? [] : gone('faults', 'random_faults')),
    ...(links === 'as configured' ? [] : calm(links === 'doubled' ? 1 : 0)),
    ...(instantDisk ? [{ path: ['disk', 'sync_ms'], value: 0 }] : []),
    // A lesson refers to moments that no longer exist.
    ...gone('lesson', 'seed', 'schedule', 'after_schedule', 'expect'),
    { path: ['seed'], value: seed },
    { path: ['schedule'], value: schedule },
    { path: ['after_schedule'], value: 'stop' },
    { path: ['expect'], value: expectation(violation.invariant) },
  ];
  return editScenario(text, edits);
}

/** A scenario cannot name the built-in `protocol/` invariants. */
function expectation(invariant: string): unknown {
  return invariant.startsWith('protocol/') ? 'violates' : { [invariant]: 'violates' };
}

function gone(...keys: readonly string[]): Edit[] {
  return keys.map((key) => ({ path: [key], value: undefined }));
}

/** Turns off the network's random faults. */
function calm(duplicate: number): Edit[] {
  const network = (key: string, value: unknown) => ({ path: ['network_assumptions', key], value });
  return [network('loss', 0), network('duplicate', duplicate), network('partition_probability', 0)];
}
