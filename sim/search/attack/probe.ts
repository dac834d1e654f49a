/** Tries a message on a copy of its receiver. The adversary may know all that a node knows. */
import {
  EventKind,
  hashPlain,
  type Payload,
  type World,
  isSimulatorBug,
} from '../../engine/index.ts';

export class Probe {
  private readonly world: World;
  private readonly scratch: World;
  private readonly nothingPending: World['schedule'];

  constructor(world: World) {
    this.world = world;
    this.scratch = Object.assign(world.fork(), { watchers: [], adversary: null, director: null });
    const { schedule } = this.scratch;
    world.schedule.each((event) => schedule.remove(event));
    this.nothingPending = schedule;
  }

  /** What the receiver would send, or null if it would ignore the message. */
  answersTo(from: number, to: number, message: object): Payload[] | null {
    const { world, scratch } = this;
    const node = world.nodes[to]?.fork(scratch.token);
    if (node?.status !== 'up') return null;
    // Their events are in the schedule of the real world.
    node.timers.clear();
    scratch.nodes[to] = node;
    scratch.schedule = this.nothingPending.fork();
    scratch.violation = null;
    scratch.counters.events = 0;
    const payload = message as Payload;
    const event = scratch.schedule.add(EventKind.message, world.now, to, from, payload, '', '', -1);
    try {
      if (scratch.perform(event) !== null) return [];
    } catch (error) {
      if (isSimulatorBug(error)) throw error;
      // The real delivery reports it.
      return [];
    }
    const sent = node.disk.writes.flatMap(({ outbox }) => outbox ?? []).map((one) => one.payload);
    scratch.schedule.each((one) => void (one.payload !== null && sent.push(one.payload)));
    return sent.length === 0 && isSame(node.state, world.nodes[to]?.state) ? null : sent;
  }
}

/** Far faster than hashing both, because a copy of a state shares most of it. */
function isSame(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || !one || !other) return false;
  if (!Array.isArray(one) && one.constructor !== Object) {
    return hashPlain(0, one) === hashPlain(0, other);
  }
  const [own, others] = [Object.values(one), Object.values(other)];
  return own.length === others.length && own.every((item, i) => isSame(item, others[i]));
}
