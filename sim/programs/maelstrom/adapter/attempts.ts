/** When each client has worked for which phase of a run. A story cuts its lines by that. */
import { EventKind, type PendingEvent, type World } from '../../../engine/index.ts';
import type { Client } from './client.ts';

export type Phase = 'start' | 'first reads' | 'load' | 'final reads' | 'done';

/** One try to connect or to get an answer. It lasts until the next one of its client. */
export interface Attempt {
  /** The client's node. */
  readonly node: number;
  readonly event: number;
  readonly at: number;
  readonly phase: Phase;
  /** The request as JSON, if it is a final read. */
  readonly finalRead: string | null;
}

/** The attempt that this event of a client begins, if any. */
export function attemptIn(
  world: World,
  { kind, name, actor }: PendingEvent,
  { tasks, request }: Client,
  phase: Phase,
): Attempt | null {
  if (kind !== EventKind.timer || name !== 'request') return null;
  const isFinalRead = phase === 'final reads' && tasks[0]?.key !== undefined;
  const finalRead = isFinalRead ? JSON.stringify(request) : null;
  return { node: actor, event: world.eventIndex, at: world.now, phase, finalRead };
}
