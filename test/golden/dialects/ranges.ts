/** The conversation adapter for range partitioning. */
import { erase } from '../../../sim/engine/index.ts';
import { defaultOptions } from '../../../protocols/partitioning/ranges/options.ts';
import { rangePartitioning } from '../../../protocols/partitioning/ranges/api.ts';
import type { RangeState } from '../../../protocols/partitioning/ranges/state.ts';
import { defaultOptions as raftOptions } from '../../../protocols/raft/options.ts';
import { withoutLog } from './tables.ts';

export const rangesDialect = withoutLog<RangeState, readonly string[]>({
  protocol: (rules) => erase(rangePartitioning(rules)),
  options: () => ({ ...defaultOptions, directory: ['n1'], inner: { ...raftOptions } }),
  names: {
    boundaries: (boundaries) => ({ boundaries }),
    directory: (directory) => ({ directory }),
    owners: (owners) => ({ owners }),
  },
  commands: ['move-range', 'split-range', 'merge-range', 'scan'],
  timeout: 'tick',
  summary: (state) => `has=${rangesOf(state).join(',')} knows=${routesOf(state)}`,
  remember: (state) => valuesOf(state),
  changes: (before, state) => {
    const now = valuesOf(state);
    return now.filter((value) => !before.includes(value)).map((value) => `holds ${value}`);
  },
  recovered: (state) => `its disk had ${rangesOf(state).join(',')}`,
  values: ({ held }) => held.flatMap(({ machine }) => machine.snapshot().values),
});

/** `[k5..:serving@1` */
function rangesOf({ held }: RangeState): string[] {
  return held.map(({ start, phase, epoch }) => `[${start}..:${phase}@${epoch}`);
}

function routesOf({ routes }: RangeState): string {
  if (routes === null) return 'nothing';
  return routes.map(({ start, owner, epoch }) => `[${start}..:${owner}@${epoch}`).join(',');
}

function valuesOf({ held }: RangeState): readonly string[] {
  const all = held.flatMap(({ machine }) => machine.snapshot().values);
  return all.map(([key, value]) => `${key}=${JSON.stringify(value)}`);
}
