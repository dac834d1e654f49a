/**
 * Derives the scenario of a shrunk run from the original, without the parts that it does not need.
 */
import { Draft, removing, setting, type Edit } from '../../scenario/index.ts';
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
  shrunk: ShrunkSummary,
  schedule: readonly WrittenStep[],
  seed: string,
): string {
  const edits = shrunkEdits(shrunk, schedule, seed);
  return Draft.of(text).with(edits).text;
}

export function shrunkEdits(
  run: ShrunkSummary,
  schedule: readonly WrittenStep[],
  seed: string,
): Edit[] {
  const { nodes, clients, weather: links, instantDisk } = run.variant;
  // The tolerance applied to the larger cluster.
  const tolerance = nodes < run.foundIn.nodes && { failure_tolerance: undefined };
  const network = { loss: 0, duplicate: links === 'doubled' ? 1 : 0, partition_probability: 0 };
  const calm = [...removing('faults', 'random_faults'), ...setting(network, 'network_assumptions')];
  const expect = expectation(run.violation.invariant);
  return [
    ...setting({ nodes, ...tolerance }, 'cluster_config'),
    ...(clients === 0
      ? removing('workload', 'consistency_requirement')
      : setting({ clients }, 'workload')),
    ...(links === 'as configured' ? [] : calm),
    ...(instantDisk ? setting({ sync_ms: 0 }, 'disk') : []),
    // A lesson refers to moments that no longer exist.
    ...removing('lesson', 'shows', 'seed', 'schedule', 'after_schedule', 'expect'),
    ...setting({ seed, schedule, after_schedule: 'stop', expect }),
  ];
}

/** A scenario cannot name the built-in `protocol/` invariants, or a warning. */
function expectation(invariant: string): unknown {
  return /^(?:protocol|warning)\//.test(invariant) ? 'violates' : { [invariant]: 'violates' };
}
