/** A fault as an entry of a scenario's timeline. */
import type { FaultAction } from '../../engine/index.ts';
import { rowOf, type Fault } from '../../faults/index.ts';
import { formatDuration } from '../../support/values/index.ts';

/** Times are in microseconds. Null for a kind that a timeline cannot have. */
export function writeEntry(action: FaultAction, atUs: number, forUs?: number): object | null {
  const fault = action as Fault;
  const row = rowOf(fault.kind);
  if (row === undefined || row.form === null) return null;
  const when = { at: formatDuration(atUs), ...(forUs && { for: formatDuration(forUs) }) };
  switch (fault.kind) {
    case 'partition':
      return { ...when, partition: fault.sides };
    case 'heal':
      return { ...when, heal: fault.what };
    case 'request':
      return { ...when, request: { node: fault.node, ...fault.command } };
    default: {
      const step = row.write(fault);
      return { ...when, ...(typeof step === 'string' ? { [fault.kind]: action['nodes'] } : step) };
    }
  }
}
