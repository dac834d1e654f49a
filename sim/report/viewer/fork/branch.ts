/** A world that first replays a run, and then diverges from it by the user's edits. */
import { endSearchFaults, findPending } from '../../../engine/index.ts';
import type { EndReason, FaultAction, PendingEvent, World } from '../../../engine/index.ts';
import type { Prepared } from '../../../scenario/index.ts';
import { findOldest, findSimilar, identityOf, wantedOf } from '../../../trace/index.ts';
import { reachEvent, reachStep, type Step } from '../../../trace/index.ts';
import type { TraceEvent, TraceHeader } from '../../../trace/index.ts';
import { editText, type Edit } from './edit.ts';
import { parseRequest } from './engine.ts';
import type { RunEnd } from './request.ts';
import { ScriptNotes } from './script.ts';

const WORKLOAD_KEY = /\bk\d+\b/;

type RequestEdit = Extract<Edit, { type: 'request' }>;

interface Reached {
  readonly event: PendingEvent;
  /** It is a fault that the scenario does not schedule. */
  readonly isCreated: boolean;
}

export class Branch {
  readonly script = new ScriptNotes();
  private readonly world: World;
  private readonly delayed: { event: PendingEvent; until: number }[] = [];

  constructor(world: World) {
    this.world = world;
  }

  /** Replays the original events by name. Returns the first that is not pending, or null. */
  repeat(events: readonly TraceEvent[], header: TraceHeader): string | null {
    for (const event of events) {
      const reached = this.reaching(() => reachEvent(this.world, event, header));
      if (reached === null) return identityOf(event);
      this.perform(reached.event, reached.isCreated);
    }
    this.script.need();
    return null;
  }

  /** Returns an error message if an edit cannot be applied. */
  edit(edits: readonly Edit[], header: TraceHeader): string | null {
    for (const edit of edits) {
      if (this.world.violation !== null) return 'the run has ended at its violation';
      const problem = edit.type === 'request' ? this.request(edit, header) : this.make(edit);
      if (problem !== null) return `cannot ${editText(edit)}: ${problem}`;
    }
    return null;
  }

  /** Replays events by name and skips those that are not pending, like a lenient replay. */
  follow(steps: readonly Step[]): void {
    const { world } = this;
    for (const step of steps) {
      this.release();
      if (world.violation !== null) break;
      const find = () =>
        this.unheld(reachStep(world, step)) ?? this.unheld(findSimilar(world, step));
      const reached = this.reaching(find);
      if (reached !== null) this.perform(reached.event, reached.isCreated);
    }
    while (this.delayed.length > 0 && world.violation === null) this.deliverFirst();
    this.script.need();
  }

  /** Continues in virtual-time order. */
  runOn({ limits }: Prepared): EndReason {
    const { world } = this;
    endSearchFaults(world);
    const endUs = () => world.readyAt + limits.untilUs + (world.config.quietUs ?? 0);
    return this.runUntil(endUs, limits.maxEvents);
  }

  /** Continues until the original run ended, because a deadline may pass without an event. */
  endLike({ counters, endsFaults }: RunEnd, { limits }: Prepared): EndReason {
    if (endsFaults === true) endSearchFaults(this.world);
    const reason = this.runUntil(() => counters.virtualUs, limits.maxEvents);
    return reason === 'time' && this.world.finish(true) !== null ? 'violation' : reason;
  }

  /** The end is a function, because it moves while programs are starting. */
  private runUntil(endUs: () => number, maxEvents: number): EndReason {
    const { world } = this;
    const last = world.counters.events + maxEvents;
    while (world.violation === null) {
      if (world.counters.events >= last) return 'events';
      this.release();
      if (world.violation !== null) break;
      const event = world.next();
      const untilUs = endUs();
      if (event === null && this.delayed.length > 0) this.deliverFirst();
      else if (event === null || world.schedule.nextTime > untilUs) {
        world.now = Math.max(world.now, untilUs);
        return this.end(event === null ? 'quiet' : 'time');
      } else this.perform(event, false);
    }
    return 'violation';
  }

  stop(): EndReason {
    return this.world.violation === null ? this.end('quiet') : 'violation';
  }

  private end(reason: EndReason): EndReason {
    return this.world.finish() === null ? reason : 'violation';
  }

  /** As in a schedule, the node receives the request at once. */
  private request({ node, command }: RequestEdit, header: TraceHeader): string | null {
    const fault = parseRequest(header, node, command);
    if (typeof fault === 'string') return fault;
    // This request is in no history, so a client that read its value would report a false
    // violation.
    if (header.clients.length > 0 && WORKLOAD_KEY.test(command)) {
      return "the workload's clients check the keys k1, k2, …: use another key, such as x";
    }
    this.fault(fault);
    const arrival = findPending(this.world, `${node}<-script ${fault.command.type}`);
    if (arrival !== null && this.world.violation === null) this.perform(arrival, true);
    return null;
  }

  private make(edit: Exclude<Edit, RequestEdit>): string | null {
    const { world } = this;
    switch (edit.type) {
      case 'drop':
      case 'duplicate': {
        if (this.pending(edit.event) === null) return 'it is not in flight at this step';
        const kind = edit.type === 'drop' ? 'lose' : 'repeat';
        this.fault({ kind, message: edit.event });
        return null;
      }
      case 'deliver': {
        const event = this.pending(edit.event);
        if (event === null) return 'it is not pending at this step';
        this.perform(event, true);
        return null;
      }
      case 'delay': {
        const event = this.pending(edit.event);
        if (event === null) return 'it is not pending at this step';
        world.schedule.hold(event);
        this.delayed.push({ event, until: event.at + edit.byUs });
        return null;
      }
      case 'expire': {
        this.fault({ kind: 'expire', node: edit.node, timer: edit.timer });
        return this.make({ type: 'deliver', event: `${edit.node} ${edit.timer}` });
      }
      case 'cut':
        this.fault({ kind: 'partition', sides: edit.sides });
        return null;
      case 'heal':
        this.fault({ kind: 'heal', what: edit.what ?? 'all' });
        return null;
      default:
        this.fault({ kind: edit.type, nodes: [edit.node] });
        return null;
    }
  }

  /**
   * Delivers delayed messages that are due. A delayed message
   * arrives with the first event at or after its new time.
   */
  private release(): void {
    const due = this.delayed.findIndex(({ until }) => until <= this.world.now);
    if (due < 0 || this.world.violation !== null) return;
    for (const { event } of this.delayed.splice(due, 1)) this.performHeld(event);
    this.release();
  }

  private deliverFirst(): void {
    this.delayed.sort((a, b) => a.until - b.until);
    const first = this.delayed.shift();
    if (first !== undefined) this.performHeld(first.event);
  }

  /** Holding the event moved it to another slot, so look it up by its id. */
  private performHeld({ id }: PendingEvent): void {
    let held: PendingEvent | null = null;
    this.world.schedule.each((event) => {
      if (event.id === id) held = event;
    });
    if (held !== null) this.perform(held, true);
  }

  /** Calls `reach`, and writes the time that it lets pass into the schedule. */
  private reaching(reach: () => PendingEvent | null): Reached | null {
    const { world } = this;
    world.next();
    const { now } = world;
    const { size } = world.schedule;
    const event = reach();
    const isCreated = world.schedule.size > size;
    // A schedule performs a fault of its own at once.
    const untilUs = event !== null && isCreated ? event.at : world.now;
    if (untilUs > now) this.script.skip(untilUs - now);
    return event && { event, isCreated };
  }

  private unheld(event: PendingEvent | null): PendingEvent | null {
    return this.delayed.some((one) => one.event.id === event?.id) ? null : event;
  }

  private pending(identity: string): PendingEvent | null {
    this.world.next();
    const wanted = wantedOf(this.world, identity);
    return wanted === null ? null : findOldest(this.world, wanted);
  }

  private fault(action: FaultAction): void {
    this.perform(this.world.scheduleFault(this.world.now, action), true);
  }

  private perform(event: PendingEvent, isOwn: boolean): void {
    this.script.event(this.world, event, isOwn);
    this.world.perform(event);
  }
}
