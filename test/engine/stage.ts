/** Small worlds in which a test places each event itself. */
import { EventKind } from '../../sim/engine/index.ts';
import type { AnyProtocol, PendingEvent, World, WorldConfig } from '../../sim/engine/index.ts';
import type { ClientsConfig } from '../../sim/engine/nodes/clients.ts';
import { Trial } from '../models/property.ts';
import { Puppets } from '../models/puppets.ts';

/** The actor that follows the three nodes. */
export const CLIENT = 3;

class UnstartedPuppets extends Puppets {
  private readonly isBuilt: boolean = true;

  /** The constructor of `Puppets` waits for a random time. */
  override wait(us: number): void {
    if (this.isBuilt) super.wait(us);
  }
}

/** Three puppets at time 0. */
export function stage(config: Partial<WorldConfig> = {}, more: Partial<AnyProtocol> = {}): Puppets {
  return new UnstartedPuppets(new Trial(1, 1), config, more);
}

/** One client, which begins an operation one second after the last one. */
export function oneClient(
  handlers: Partial<ClientsConfig['protocol']> = {},
  more: Partial<ClientsConfig['workload']> = {},
): ClientsConfig {
  const workload: ClientsConfig['workload'] = {
    next: () => ({ type: 'get' }),
    pauseUs: () => 1_000_000,
    fork: () => workload,
    ...more,
  };
  const idle = { start: () => ({}), onOperation() {}, onResponse() {}, onTimer() {} };
  return { count: 1, protocol: { ...idle, ...handlers }, options: null, workload, history: null };
}

export type Placed = Partial<Omit<PendingEvent, 'payload'>> & { readonly payload?: object | null };

/** Adds a pending event. Default: a message from n1 to n2 that is due now. */
export function place(world: World, event: Placed = {}): PendingEvent {
  const { kind = EventKind.message, at = world.now, actor = 1, from = 0 } = event;
  const { payload = { type: 'Data', id: 1 }, name = '', key = '', cause = -1 } = event;
  const content = payload as PendingEvent['payload'];
  return world.schedule.add(kind, at, actor, from, content, name, key, cause);
}

/** Oldest first. */
export function pendingIn(world: World): PendingEvent[] {
  const events: PendingEvent[] = [];
  world.schedule.each((event) => events.push(event));
  return events.toSorted((a, b) => a.id - b.id);
}
