/** The probed states that a search or campaign reports as never reached. */
import { endsProcess, type FaultName } from '../faults/index.ts';

/** Leaves out the restart probe if no node ever went down: it could not have been reached. */
export function unreachedProbes<Probe extends { readonly id: string }>(
  probes: readonly Probe[],
  reached: ReadonlyMap<string, number>,
  tally: Readonly<Record<string, number>>,
): Probe[] {
  const wentDown = Object.keys(tally).some(
    (name) => name.startsWith('fault ') && endsProcess(name.slice('fault '.length) as FaultName),
  );
  return probes.filter(({ id }) => (reached.get(id) ?? 0) === 0 && (id !== 'restart' || wentDown));
}
