/** A story must not tell an effect that a fault cannot have on its nodes. */
import type { FaultAction, World } from '../engine/index.ts';
import type { Fault } from './fault.ts';
import { faultText, rowOf, targetOf } from './kinds/table.ts';
import { mayHave, type FaultedNodes } from './targets.ts';

/** Like `faultText`, for the world's latest fault. */
export function textOfEffect(world: World, done: FaultAction): string | null {
  const { length } = world.nodes;
  const text = faultText(done, length);
  const row = rowOf(done.kind);
  if (text === null || row === undefined) return text;
  if (done.kind === 'corrupt' && !hasJustDamaged(world))
    return `${faultText({ ...done, kind: 'kill' }, length)}, and nothing on disk can be damaged`;
  const target = targetOf(done as Fault);
  const mayBeIdle = row.awaits !== undefined || target.isIdleElsewhere === true;
  if (!mayBeIdle || mayHave(subjectIn(world), target)) return text;
  return `${text} (this does not apply to these nodes)`;
}

function hasJustDamaged({ hits, eventIndex }: World): boolean {
  for (let hit = hits; hit?.event === eventIndex; hit = hit.before) {
    if (hit.effect === 'damage') return true;
  }
  return false;
}

/** A world does not tell Maelstrom nodes from other programs. */
function subjectIn({ protocol, keepsOrder: isFifo }: World): FaultedNodes {
  if (protocol.kernel !== undefined) return { type: 'programs', isFifo };
  if (protocol.isClass === true) return { type: 'class', isFifo };
  return { type: protocol.strictFifo === true ? 'compiled' : 'protocol', isFifo };
}
