/** The probed states that a search or campaign reports as never reached. */
import { endsProcess, type FaultName } from '../faults/index.ts';
import { countsOf, type Tally } from '../run/index.ts';

/** Leaves out the restart probe if no node ever went down: it could not have been reached. */
export function unreachedProbes<Probe extends { readonly id: string }>(
  probes: readonly Probe[],
  reached: ReadonlyMap<string, number>,
  tally: Readonly<Tally>,
): Probe[] {
  const faults = Object.keys(countsOf(tally, 'fault')) as FaultName[];
  const wentDown = faults.some(endsProcess);
  return probes.filter(({ id }) => (reached.get(id) ?? 0) === 0 && (id !== 'restart' || wentDown));
}
