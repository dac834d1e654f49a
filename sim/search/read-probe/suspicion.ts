/** Notices a replaced leader that would still answer a read. That is only a suspicion. */
import { hasOverdueLease, stateCopyOf } from '../../engine/index.ts';
import type { EventRecord, Observer, Request, World } from '../../engine/index.ts';

/** Two nodes that both believe they lead, by their indices. */
export interface Rivals {
  readonly replaced: number;
  readonly successor: number;
}

const NOT_LEADING = -1;
const READ: Request = {
  client: 'probe',
  sequence: 1,
  attempt: 1,
  command: { type: 'get', key: 'k1' },
};

/** Follows the events of a world, until it has a suspicion. */
export class LeaderWatch implements Observer {
  /** With the number of events that had happened by then. */
  suspicion: (Rivals & { readonly events: number }) | null = null;
  private events = 0;
  private world: World | null = null;
  /** By node: the epoch that it leads. */
  private epochs: number[] = [];

  follow(world: World): void {
    this.world = world;
    this.epochs = epochsLedIn(world);
  }

  afterEvent(_world: unknown, { event: { actor } }: EventRecord): void {
    this.events++;
    const { world, epochs } = this;
    if (world === null || this.suspicion !== null || actor >= epochs.length) return;
    if (actor < 0) return this.follow(world);
    const before = epochs[actor];
    epochs[actor] = epochLedBy(world, actor);
    if (epochs[actor] === NOT_LEADING) return;
    const rivals = rivalsAmong(epochs);
    // Only a new successor, or an event of the replaced leader, can change the answer to yes.
    if (rivals === null || (epochs[actor] === before && actor !== rivals.replaced)) return;
    if (readsAnswered(world, rivals.replaced, [0]) === 0) return;
    this.suspicion = { ...rivals, events: this.events };
  }
}

export function rivalsIn(world: World): Rivals | null {
  return rivalsAmong(epochsLedIn(world));
}

/** The leaders of the two highest epochs. */
function rivalsAmong(epochs: readonly number[]): Rivals | null {
  const successor = highestBelow(epochs, Infinity);
  const replaced = highestBelow(epochs, epochs[successor] ?? NOT_LEADING);
  return replaced < 0 ? null : { replaced, successor };
}

function highestBelow(epochs: readonly number[], limit: number): number {
  let highest = -1;
  let highestEpoch = NOT_LEADING;
  for (let node = 0; node < epochs.length; node++) {
    const epoch = epochs[node] as number;
    if (epoch >= limit || epoch <= highestEpoch) continue;
    highest = node;
    highestEpoch = epoch;
  }
  return highest;
}

function epochsLedIn(world: World): number[] {
  return world.nodes.map(({ index }) => epochLedBy(world, index));
}

function epochLedBy({ nodes, protocol }: World, node: number): number {
  const state = nodes[node]?.state ?? null;
  const seen = state === null ? null : protocol.observe(state);
  return seen?.leads === true ? seen.epoch : NOT_LEADING;
}

/**
 * Hands a read to a copy of the node's state, which leaves the run as it is. It does so after each
 * of these rising delays, in microseconds, and counts the reads that are answered at once.
 */
export function readsAnswered(world: World, index: number, delays: readonly number[]): number {
  const { protocol } = world;
  const node = world.nodes[index] as World['nodes'][number];
  if (node.state === null || node.waitsForDisk || hasOverdueLease(world, node)) return 0;
  const leases = [...node.timers.values()]
    .filter(({ armed, name }) => armed && protocol.leaseTimers?.includes(name) === true)
    .sort((one, other) => one.deadline - other.deadline);
  let { now } = world;
  let answers = 0;
  const effects = {
    self: node.id,
    nodes: world.nodeIds,
    send: nothing,
    setTimer: nothing,
    cancelTimer: nothing,
    persist: nothing,
    log: nothing,
    choose: nothing,
    now: () => node.clock.read(now) / 1000,
    monotonic: () => node.clock.readMonotonic(now) / 1000,
    respond(to: { readonly client: string }, { type }: { readonly type: string }): void {
      if (to.client === READ.client && type === 'ok') answers++;
    },
  } as never;
  try {
    const state = stateCopyOf(protocol)(node.state);
    for (const [asked, delay] of delays.entries()) {
      now = world.now + delay;
      while ((leases[0]?.deadline ?? Infinity) < now) {
        const { name, key } = leases.shift() as (typeof leases)[number];
        protocol.onTimer[name]?.(state, effects, key);
      }
      protocol.onRequest(state, { ...READ, sequence: asked + 1 }, effects);
      if (answers <= asked) break;
    }
  } catch {
    // The handler needs more than these effects, so only a real read can tell.
    return delays.length;
  }
  return answers;
}

function nothing(): number {
  return 0;
}
