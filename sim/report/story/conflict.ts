/** Story lines for the conflicting client operations, each at its invocation time. */
import { EventKind, exactText, type Answer, type PendingEvent } from '../../engine/index.ts';
import type { Violation, WorldView } from '../../engine/index.ts';
import { historyOf, type ClientHistory } from '../../history/index.ts';
import type { StoryLine } from '../../trace/index.ts';
import { list, ms } from '../../faults/index.ts';

interface Received {
  readonly server: string;
  readonly answer: Answer;
}

/** Which servers gave the answer that ended an operation. A client may wait for several. */
export class Answers {
  /** By the event at which an operation ended. */
  readonly servers = new Map<number, readonly string[]>();
  /** By client: the responses since its latest invocation. */
  private readonly received = new Map<number, Received[]>();

  before({ nodeIds }: WorldView, { kind, actor, from, payload }: PendingEvent): void {
    const client = actor - nodeIds.length;
    if (kind === EventKind.invoke) this.received.set(client, []);
    if (kind === EventKind.response)
      this.received.get(client)?.push({ server: nodeIds[from] ?? '', answer: payload as Answer });
  }

  ended({ eventIndex }: WorldView, client: number, sequence: number): void {
    const all = (this.received.get(client) ?? []).filter(
      ({ answer }) => answer.sequence === sequence && answer.response.type === 'ok',
    );
    this.servers.set(eventIndex, all.length > 1 ? agreeingWithLast(all) : all.map(serverOf));
  }
}

const serverOf = ({ server }: Received): string => server;

function agreeingWithLast(all: readonly Received[]): string[] {
  const texts = all.map(({ answer: { response } }) =>
    response.type === 'ok' ? exactText(response.value) : null,
  );
  return [...new Set(all.filter((_, i) => texts[i] === texts.at(-1)).map(serverOf))];
}

/** One line for each fact of the violation that is a client operation, in time order. */
export function conflictOf(
  world: WorldView,
  { facts }: Violation,
  { servers }: Answers,
): StoryLine[] {
  const history = historyOf(world);
  return facts
    .flatMap(({ text, event }): StoryLine[] => {
      if (event === undefined) return [];
      const operation = history.find(
        ({ invokeEvent, completeEvent }) => event === (completeEvent ?? invokeEvent),
      );
      if (operation === undefined) return [];
      const { invokedAt: at, invokeEvent = event } = operation;
      const end = ending(operation, servers.get(event));
      const line = { at, event: invokeEvent, events: [event], mark: 'fact' } as const;
      return [{ ...line, text: `${text}, ${end}`, details: [] }];
    })
    .toSorted((a, b) => a.at - b.at);
}

function ending(
  { outcome, error, completedAt }: ClientHistory[number],
  servers: readonly string[] = [],
): string {
  const by = servers.length === 0 ? '' : ` by ${list(servers)}`;
  if (outcome === 'ok' && completedAt !== null) return `answered at ${ms(completedAt)}${by}`;
  return error === undefined
    ? 'not yet answered'
    : `the client gave up (${error}); it may have taken effect`;
}
