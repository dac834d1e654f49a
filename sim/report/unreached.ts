/** The probed states in which no run of a campaign has ended. */
import { namesIn } from '../engine/index.ts';
import { endsProcess, type FaultName } from '../faults/index.ts';
import type { Scenario } from '../scenario/index.ts';

/** What is known of the runs. */
interface Setting {
  readonly scenario?: Scenario | undefined;
}

/** Leaves out the probes that no run could have reached. */
export function unreachedProbes<Probe extends { readonly id: string }>(
  probes: readonly Probe[],
  reached: ReadonlyMap<string, number>,
  tally: Readonly<Record<string, number>>,
  { scenario }: Setting = {},
): Probe[] {
  const wentDown = namesIn(tally, 'fault').some((kind) => endsProcess(kind as FaultName));
  const isAlone = scenario?.cluster_config.nodes === 1;
  const isPossible: Readonly<Record<string, boolean>> = {
    restart: wentDown && scenario?.bounds?.restarts !== 0,
    conflict: !isAlone,
    'two-leaders': !isAlone,
  };
  return probes.filter(({ id }) => (reached.get(id) ?? 0) === 0 && isPossible[id] !== false);
}
