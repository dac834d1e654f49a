/** Shows the states and messages of a user's code without the fields that its host adds. */
import { isMapping } from '../../../engine/index.ts';
import type { TraceEvent } from '../../../trace/index.ts';

/** A class has what it observes, and its `disk`. A program also has its exit and lost writes. */
export function ownState(state: unknown): unknown {
  if (!isMapping(state)) return state;
  if ('life' in state && 'shown' in state) {
    const { shown, disk, losses, ended } = state;
    return { shown, disk, losses, ended };
  }
  if (!('$disk' in state)) return state;
  const fields = Object.entries(state).filter(([name]) => !name.startsWith('$'));
  return { disk: state['$disk'], ...Object.fromEntries(fields) };
}

/** The value that a class has sent, without its envelope. */
export function ownPayload(payload: unknown): unknown {
  if (!isMapping(payload)) return payload;
  const { $call: _, ...fields } = payload;
  return '$body' in fields ? fields['$body'] : fields;
}

export function withOwnChanges(event: TraceEvent): TraceEvent {
  const changes = event.changes?.map(({ node, patches }) => ({
    node,
    patches: patches.map(({ op, path, value, before }) => ({
      op,
      path: path[1] === '$disk' ? path.with(1, 'disk') : path,
      value: ownState(value),
      before: ownState(before),
    })),
  }));
  return { ...event, changes } as TraceEvent;
}
