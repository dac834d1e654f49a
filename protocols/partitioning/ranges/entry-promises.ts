/** What ranges promise with given options, and which options make no sense. */
import type { Invariant } from '../../../sim/engine/index.ts';
import type { ClusterFacts, OptionProblem, StatedPromises } from '../../../sim/scenario/index.ts';
import { makesProgress, mayReadStale, raftWarnings, type RaftGroup } from './entry-raft.ts';
import type { RangeOptions } from './options.ts';
import { initialRoutes } from './routes.ts';

/** `invariants` are those that rest on the directory. */
export function rangePromises(
  options: RangeOptions,
  facts: ClusterFacts,
  groups: readonly RaftGroup[],
  invariants: readonly Invariant[],
): StatedPromises {
  // Stale routes can make a restarted node serve a range that it has passed on.
  const isUnsafe = groups.some(mayReadStale) || repeatedIn(options.boundaries).length > 0;
  const mayMove = (options.groups?.length ?? facts.nodes) > 1;
  return {
    atRisk: isUnsafe ? [...invariants.map(({ id }) => id), 'history/linearizable'] : [],
    idle: mayMove ? [] : ['partitioning/sessions-move'],
    // Without groups, a range is on one disk.
    untolerated: options.groups === undefined ? ['destroy'] : [],
    kept: ['partitioning/progress'],
    progress: !isUnsafe && groups.every(makesProgress) && !givesUpEarly(options, facts),
  };
}

/** A request takes up to two round trips with their syncs, and twice that if messages are slow. */
function givesUpEarly({ patience, resendMs }: RangeOptions, facts: ClusterFacts): boolean {
  const hopMs = facts.syncMs + (facts.nodes === 1 ? 0 : facts.latencyMs);
  return patience * resendMs < 8 * hopMs;
}

function repeatedIn(names: readonly string[]): string[] {
  return [...new Set(names.filter((name, i) => names.indexOf(name) < i))];
}

const BALANCE_OPTIONS = ['balance_ms', 'split_operations', 'split_keys', 'merge_operations'];

export function rangeWarnings(
  written: Readonly<Record<string, unknown>>,
  options: RangeOptions,
  facts: ClusterFacts,
  groups: readonly RaftGroup[],
): OptionProblem[] {
  const repeated = (['boundaries', 'directory'] as const).flatMap((option) =>
    repeatedIn(options[option]).map((name) => ({ option, message: `${name} is listed twice` })),
  );
  const unused = BALANCE_OPTIONS.filter((option) => option in written && !options.balance).map(
    (option) => ({ option, message: 'it has no effect without balance: true' }),
  );
  const message = 'a router may give up before its answer arrives; raise it, or resend_ms';
  const impatient = givesUpEarly(options, facts) ? [{ option: 'patience', message }] : [];
  return [...repeated, ...unused, ...impatient, ...raftWarnings(groups)];
}

/** A boundary that is listed twice starts two ranges. With two owners, no run can pass. */
export function boundaryProblems(
  boundaries: readonly string[],
  owners: readonly string[],
): OptionProblem[] {
  const routes = initialRoutes(boundaries, owners);
  return routes
    .filter(
      ({ start, owner }, i) => routes[i - 1]?.start === start && routes[i - 1]?.owner !== owner,
    )
    .map(({ start }) => ({ option: 'boundaries', message: `${start} is listed twice` }));
}
