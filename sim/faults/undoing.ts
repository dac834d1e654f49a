/** A fault may find nothing to undo: a `heal` came first, or a shrink has removed its start. */
import type { FaultAction, World } from '../engine/index.ts';
import { familyOf, faultText } from './kinds/table.ts';

/** Like `faultText`, for the world's latest fault. It tells the end only of what was in force. */
export function latestFaultText(world: World, done: FaultAction): string | null {
  const { kind, what, ppm, nodes } = done;
  const { length } = world.nodes;
  if (kind === 'clock-drift' && ppm === 0) {
    const hadDrift = (node: string) => (lastUnhealed(world, kind, node)?.['ppm'] ?? 0) !== 0;
    return faultText({ ...done, nodes: (nodes as string[]).filter(hadDrift) }, length);
  }
  // The stall of a failpoint outlasts a `heal`.
  const isIdle = kind === 'end' && what !== 'failpoint' && !lastUnhealed(world, what as string);
  return isIdle ? null : faultText(done, length);
}

/** The last earlier fault of a kind, at `node` if given. Null if a `heal` has ended it. */
function lastUnhealed({ struck }: World, kind: string, node?: string): FaultAction | null {
  for (let link = struck?.before; link; link = link.before) {
    const { done } = link;
    if ('skipped' in done) continue;
    if (done.kind === 'heal' && ['all', familyOf(kind)].includes(done['what'] as string)) break;
    if (done.kind === kind && (!node || (done['nodes'] as string[]).includes(node))) return done;
  }
  return null;
}
