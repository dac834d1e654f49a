/** A scripted request in the history has a client of its own, which no event shows. */
import { clientName, EventKind, exactText } from '../../../engine/index.ts';
import type { PendingEvent, Request, World } from '../../../engine/index.ts';
import { historyOf } from '../../../history/index.ts';
import { brief, type Effect } from './step.ts';

interface Scripted {
  /** The client whose request the event delivers. */
  readonly client?: string;
  /** The node's confirmation, which ends such a request at once. */
  readonly answer?: Effect;
}

/** Call it after the event. */
export function scriptInHistory(world: World, { kind, actor, payload }: PendingEvent): Scripted {
  const { eventIndex, nodeIds, clientsConfig } = world;
  const who = nodeIds[actor];
  if (who === undefined) return {};
  const isRequest = kind === EventKind.request && (payload as Request).isInHistory === true;
  const begun = isRequest && historyOf(world).find((one) => one.invokeEvent === eventIndex);
  const ended = clientsConfig?.history?.endedAt?.(eventIndex);
  const value = ended?.completion.type === 'ok' && exactText(ended.completion.value ?? null);
  return {
    ...(begun && { client: begun.client }),
    ...(ended &&
      value && {
        answer: { who, changes: [`answers ${clientName(ended.client)}: ok ${brief(value)}`] },
      }),
  };
}
