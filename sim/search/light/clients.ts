/** The clients of a light world. Their events are few, so a world of the engine performs them. */
import { admitRequest, EventKind, mayHappen } from '../../engine/index.ts';
import type { Draws, Network, Payload, PendingEvent, World } from '../../engine/index.ts';
import { pendingIn } from './pending.ts';

const CLIENT_KINDS: readonly EventKind[] = [
  EventKind.request,
  EventKind.response,
  EventKind.invoke,
  EventKind.clientTimer,
];

/** What the clients share with the nodes. */
interface Host {
  readonly now: number;
  readonly eventIndex: number;
  readonly draws: Draws;
  readonly network: Network;
}

/** A copy of the world in which only the clients' events are pending, and nothing is checked. */
export function clientsOf(whole: World): World {
  const world = whole.fork();
  world.watchers = [];
  world.director = null;
  for (const event of pendingIn(world, ({ kind }) => !CLIENT_KINDS.includes(kind))) {
    world.schedule.remove(event);
  }
  return world;
}

export class LightClients {
  readonly world: World;
  private readonly host: Host;

  constructor(model: World, host: Host) {
    this.world = model.fork();
    this.world.draws = host.draws;
    this.world.network = host.network;
    this.host = host;
  }

  /** Requests, responses, timeouts and the starts of operations, oldest first. */
  pending(): PendingEvent[] {
    return pendingIn(this.world, (event) => mayHappen(this.world, event));
  }

  admits(request: PendingEvent): boolean {
    return this.world.protocol.takesRequestsOnce !== true || admitRequest(this.world, request);
  }

  respond(node: number, client: number, answer: Payload): void {
    this.world.now = this.host.now;
    this.world.transmit(EventKind.response, node, client, answer);
  }

  /** The host has counted the event already. Returns false if the client has thrown. */
  perform(event: PendingEvent): boolean {
    this.world.now = this.host.now;
    this.world.eventIndex = this.host.eventIndex - 1;
    return this.world.perform(event) === null;
  }
}
