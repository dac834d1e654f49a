/** Notices inputs that come late: stale, overtaken and duplicate messages, and overdue timers. */
import { EventKind, type PendingEvent, type World } from '../../../engine/index.ts';
import { ms } from '../../../faults/index.ts';
import { namedEpoch } from '../format.ts';
import { timerInStory } from './inputs.ts';
import { isDelivery, type Step } from './step.ts';

/** A timer is late after this long, or after half of its own time if that is sooner. */
const LATE_US = 100_000;

interface Epoch {
  /** The event after which the node was in it. */
  readonly since: number;
  readonly epoch: number;
}

export interface OverdueTimer {
  readonly node: string;
  readonly name: string;
  readonly deadline: number;
}

export class Delays {
  private readonly world: World;
  /** By event. */
  private readonly steps: readonly Step[];
  /** By node. */
  private readonly epochs: Epoch[][];
  /** By node: the event of its latest restart. */
  private readonly restarts = new Map<number, number>();
  /** By link and type: the latest event whose message has arrived. */
  private readonly newest = new Map<string, number>();
  /** By link: the payloads that have arrived, each with the event that sent it. */
  private readonly arrived = new Map<string, Map<unknown, number>>();

  constructor(world: World, steps: readonly Step[]) {
    this.world = world;
    this.steps = steps;
    this.epochs = world.nodes.map(() => []);
  }

  /** Call it after each event of a running node, and at the start. */
  see(node: number, state: object, isRestart: boolean): void {
    const { eventIndex, protocol } = this.world;
    const own = this.epochs[node] as Epoch[];
    const { epoch, isBlank = false } = protocol.observe(state);
    if (!isBlank && own.at(-1)?.epoch !== epoch) own.push({ since: eventIndex, epoch });
    if (isRestart) this.restarts.set(node, eventIndex);
  }

  /** Call it before the event. */
  notesOn(event: PendingEvent, type: string): string[] {
    if (event.kind === EventKind.timer) {
      return this.isLate(event.at, event.cause) ? [`${ms(this.world.now - event.at)} late`] : [];
    }
    if (isDelivery(event) && this.isDuplicate(event)) return ['a duplicate'];
    if (event.kind !== EventKind.message) return [];
    if (this.steps[event.cause]?.fault?.kind === 'lie') return [];
    const isOvertaken = this.isOvertaken(event, type);
    const why = this.whyStale(event);
    const sent = `sent at ${ms(this.steps[event.cause]?.at ?? 0)}`;
    if (why !== null) return [`stale: ${sent}${why}`];
    return isOvertaken ? [`overtaken: ${sent}`] : [];
  }

  /** Of each node, the timer that is most overdue. One from its start says only that it is idle. */
  overdue(): OverdueTimer[] {
    return this.world.nodes.flatMap(({ id: node, index: actor, status, timers }) =>
      [...timers.values()]
        .filter(({ armed, cause }) => armed && status === 'up' && cause >= 0)
        .filter(({ deadline, cause }) => this.isLate(deadline, cause))
        .toSorted((a, b) => a.deadline - b.deadline)
        .slice(0, 1)
        .map(({ name, key, deadline }) => {
          const told = timerInStory(this.world, { actor, name, key });
          return { node, name: told.name, deadline };
        }),
    );
  }

  private isLate(deadline: number, setIn: number): boolean {
    const duration = deadline - (this.steps[setIn]?.at ?? 0);
    const delay = this.world.now - deadline;
    return delay > 0 && duration > 0 && delay >= Math.min(LATE_US, duration / 2);
  }

  /** A constant payload may be sent again and again, but not in the same event. */
  private isDuplicate({ from, actor, payload, cause }: PendingEvent): boolean {
    const link = `${from} ${actor}`;
    const payloads = this.arrived.get(link) ?? new Map<unknown, number>();
    const earlier = payloads.get(payload);
    this.arrived.set(link, payloads.set(payload, cause));
    if (earlier === undefined) return false;
    const followsItsCopy = this.isRepeat(earlier) && cause < earlier;
    return this.isRepeat(cause) || followsItsCopy || earlier === cause;
  }

  private isRepeat(event: number): boolean {
    return this.steps[event]?.fault?.kind === 'repeat';
  }

  private isOvertaken({ from, actor, cause }: PendingEvent, type: string): boolean {
    if (this.isRepeat(cause)) return false;
    const key = `${from} ${actor} ${type}`;
    const newest = this.newest.get(key) ?? cause;
    this.newest.set(key, Math.max(newest, cause));
    return newest > cause;
  }

  private whyStale({ from, actor, cause }: PendingEvent): string | null {
    const { world } = this;
    if (this.isRepeat(cause)) return null;
    const sentIn = this.epochs[from]?.findLast(({ since }) => since <= cause)?.epoch ?? 0;
    const current = this.epochs[actor]?.at(-1)?.epoch ?? 0;
    // A node without an epoch, such as a learner, is not behind.
    if (sentIn < current && this.hasEpoch(from)) return ` in ${namedEpoch(world, sentIn)}`;
    const restartOf = (node: number): number => this.restarts.get(node) ?? -Infinity;
    if (cause < restartOf(from)) return `, before ${world.nodeIds[from]} restarted`;
    const request = this.steps[cause];
    const receiver = world.nodeIds[actor];
    const isOldReply = request?.sender === receiver && (request?.cause ?? 0) < restartOf(actor);
    return isOldReply ? `, in reaction to what ${receiver} sent before it restarted` : null;
  }

  private hasEpoch(node: number): boolean {
    return this.epochs[node]?.some(({ epoch }) => epoch !== 0) === true;
  }
}
