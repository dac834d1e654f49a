/** Reads scenes from a running world. It remembers what the world does not: when things left. */
import { contentWords, eventIdentity, EventKind, eventStem } from '../../../engine/index.ts';
import type { Panel } from '../../../engine/index.ts';
import type { LogEvent, Observer, PendingEvent, SendRecord, World } from '../../../engine/index.ts';
import { own, verdictsOf, type TracedNode } from '../../../trace/index.ts';
import { cutsOf } from '../fork/probe.ts';
import { stateOnDisk } from '../model/grid.ts';
import { panelFor } from '../model/panel.ts';
import { valueAt } from '../model/projection.ts';
import { carriedBy, isElectionTimer, MOST_MESSAGES, nodesOf } from '../model/scene.ts';
import type { Scene, SceneMessage, SceneNode } from '../model/scene.ts';
import { voteIn } from '../model/votes.ts';
import { LATENCY_MS } from './setup.ts';

interface Cause {
  readonly at: number;
  readonly forgery: string | null;
}

/** Causes that nothing pending refers to are forgotten after this many events. */
const FORGET_EVERY = 1024;

export class Watch implements Observer {
  readonly world: World;
  /** By event index. */
  private causes = new Map<number, Cause>();
  /** By the id of a held message: when it was held. */
  private held = new Map<number, number>();
  private lost: SceneMessage[] = [];
  private forgery: string | null = null;
  /** Plain copies of the nodes that have not changed since the last scene. */
  private readonly copies = new Map<number, TracedNode>();
  private readonly panel: Panel;
  private readonly initial: readonly unknown[];

  constructor(world: World, initial: unknown[] = world.nodes.map(({ state }) => own(state))) {
    this.world = world;
    this.panel = panelFor(world.protocol.name);
    this.initial = initial;
    world.observer = this;
  }

  fork(): Watch {
    this.forget();
    const copy = new Watch(this.world.fork(), [...this.initial]);
    copy.causes = new Map(this.causes);
    copy.held = new Map(this.held);
    return copy;
  }

  hold({ id }: PendingEvent): void {
    this.held.set(id, this.world.now);
  }

  isHeld({ id }: PendingEvent): boolean {
    return this.held.has(id);
  }

  onLog(_node: number, { event, context }: LogEvent): void {
    const changed = event === 'message_forged' ? context?.['changed'] : null;
    if (typeof changed === 'string') this.forgery = `forged: ${changed}`;
  }

  /** A message that a partition drops is shown up to the middle of its link. */
  onSend({ from, to, payload, dropped }: SendRecord): void {
    const type = valueAt(payload, ['type']);
    if (dropped === null || typeof type !== 'string') return;
    const { now, counters } = this.world;
    const carried = { carries: carriedBy(payload, ''), vote: voteIn(payload) };
    const text = { type, ...carried, details: '', forgery: null };
    const way = { from, to, leaves: now, arrives: now + LATENCY_MS * 1000 };
    this.lost = this.stillShown();
    this.lost.push({ key: `lost ${counters.sent}`, identity: null, ...text, ...way });
  }

  afterEvent(_view: unknown, { index, at, event }: Parameters<Observer['afterEvent']>[1]): void {
    this.causes.set(index, { at, forgery: this.forgery });
    this.forgery = null;
    if (event.kind === EventKind.fault) this.copies.clear();
    else this.copies.delete(event.actor);
    if (index % FORGET_EVERY === 0) this.forget();
  }

  scene(byzantine: readonly string[]): Scene {
    const { world, panel } = this;
    const cluster = world.nodes.map(({ index, status, incarnation, state, disk }) => {
      const read = () =>
        status === 'down' ? stateOnDisk(panel, this.initial[index], own(disk.content)) : own(state);
      const copy = this.copies.get(index) ?? { status, incarnation, state: read() };
      this.copies.set(index, copy);
      return copy;
    });
    const messages = this.stillShown();
    world.schedule.each((event) => {
      if (event.kind <= EventKind.response && event.from >= 0) messages.push(this.message(event));
    });
    const isWaiting = ({ arrives, heldAt }: SceneMessage) =>
      Number(heldAt === undefined && arrives < world.now);
    // Messages pile up in front of a paused node. They must not displace those that travel.
    const shown = messages.toSorted((a, b) => isWaiting(a) - isWaiting(b) || a.leaves - b.leaves);
    return {
      protocol: world.protocol.name,
      at: world.now,
      ...nodesOf(panel, world.nodeIds, cluster, (node) => ({
        isByzantine: byzantine.includes(world.nodeIds[node] as string),
        timer: this.timer(node),
      })),
      clients: world.clients.map(({ id }) => id),
      messages: shown.slice(0, MOST_MESSAGES),
      cuts: cutsOf(world),
      lamps: verdictsOf(world),
      violation: world.violation?.message ?? null,
    };
  }

  private stillShown(): SceneMessage[] {
    return this.lost.filter(({ leaves, arrives }) => 2 * this.world.now < leaves + arrives);
  }

  private message(event: PendingEvent): SceneMessage {
    const { world } = this;
    const { at: leaves, forgery } = this.causes.get(event.cause) ?? { at: 0, forgery: null };
    const details = contentWords(world.protocol, event);
    const since = this.held.get(event.id);
    const way = Math.max(1, event.at - leaves);
    return {
      key: `${event.id}`,
      identity: eventIdentity(world, event),
      from: event.from,
      to: event.actor,
      type: eventStem(world, event).split(' ')[1] ?? '',
      carries: carriedBy(event.payload, details),
      vote: voteIn(event.payload),
      details,
      forgery,
      leaves,
      arrives: event.at,
      ...(since !== undefined && { heldAt: Math.min(1, (since - leaves) / way) }),
    };
  }

  /** The election timer. For a protocol that has none, the timer that is due first. */
  private timer(node: number): SceneNode['timer'] {
    const { nodes, now, protocol } = this.world;
    const elects = Object.keys(protocol.onTimer).some((name) => isElectionTimer({ name }));
    const timers = [...(nodes[node]?.timers.values() ?? [])];
    const [timer] = timers
      .filter((one) => one.armed && (!elects || isElectionTimer(one)))
      .toSorted((a, b) => a.deadline - b.deadline);
    if (timer === undefined) return null;
    const rate = 1 / Math.max(1, timer.deadline - (this.causes.get(timer.cause)?.at ?? 0));
    return { name: timer.name, left: (timer.deadline - now) * rate, rate };
  }

  private forget(): void {
    const { schedule, nodes } = this.world;
    const [causes, ids] = [new Set<number>(), new Set<number>()];
    schedule.each(({ cause, id }) => {
      causes.add(cause);
      ids.add(id);
    });
    for (const { timers } of nodes) for (const { cause } of timers.values()) causes.add(cause);
    this.causes = new Map([...this.causes].filter(([index]) => causes.has(index)));
    this.held = new Map([...this.held].filter(([id]) => ids.has(id)));
  }
}
