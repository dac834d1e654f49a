/** Built-in checks for programs that hang: in a call, or in their shutdown. */
import type {
  Diagnoser,
  Finding,
  Invariant,
  Monitor,
  NodeView,
  World,
} from '../../../engine/index.ts';
import {
  LEAST_HANG_US,
  OPERATIONS_END,
  type Plain,
  runFact,
  type RunFact,
  withoutValues,
} from '../../../engine/index.ts';
import { isApplication, placeOf, stopSignalOf } from '../phases/processes.ts';
import type { ProgramState } from '../protocol.ts';
import { withWaits } from './hang-key.ts';
import { RECOVERY_US, SLOW_US } from './progress.ts';

const ms = (us: number) => `${Math.round(us / 1000)} ms`;
const stateOf = (node: NodeView | undefined) => (node?.state ?? null) as ProgramState | null;

/** A paused node, a stalled disk or a faulty link is a good reason for any program to wait. */
export const isHeldUp = ({ nodes, network, now }: World): boolean =>
  network.inForce.length > 0 ||
  nodes.some(({ status, disk }) => status === 'paused' || isStalled(disk, now));

const isStalled = ({ stalledUntil, writes, faults }: World['nodes'][number]['disk'], now: number) =>
  now < stalledUntil || (writes.length > 0 && (faults.failing === true || faults.slowUs > 0));

/** No fault is active or still to come. A destroyed machine counts only if it is missed. */
export const isCalm = (world: World): boolean =>
  world.faultsPending === 0 &&
  !isHeldUp(world) &&
  world.nodes.every((one) => one.state ?? one.isDestroyed);

/** Whether the last fault has sent SIGTERM to this node. */
export function isLastStopped({ struck, nodeIds }: World, node: number): boolean {
  const { kind, nodes } = (struck?.done ?? {}) as { kind?: string; nodes?: readonly string[] };
  return kind === 'stop' && nodes?.includes(nodeIds[node] as string) === true;
}

interface Call {
  readonly id: number;
  readonly input: Plain;
  readonly at: number;
  readonly event: number;
}

/** The open operations of one process. */
interface Calls {
  readonly process: object;
  readonly incarnation: number;
  /** How many notes of its node have been read. */
  readonly read: number;
  readonly open: readonly Call[];
}

/** These operations may legitimately block for ever, on an empty queue or a held lock. */
const BLOCKING: readonly unknown[] = ['dequeue', 'acquire'];
const typeOf = (input: Plain): string | undefined => (Object(input) as { type?: string }).type;
const mayBlock = (input: Plain) => BLOCKING.includes(typeOf(input));

/**
 * Node.js exits with 0 when it has nothing left to run, even if a promise is pending. Schism ends a
 * client, and a shutdown may leave operations behind.
 */
function hasRunOut({ ended, isStopping, life }: ProgramState): boolean {
  if (ended?.isDone !== true || ended.code !== 0 || isStopping === true) return false;
  return isApplication(life) && placeOf(life).spec.role?.ready !== 'client';
}

class OpenOperations implements Monitor {
  judged = false;
  /** By node. Replaced, never changed: forks share it. */
  private calls: readonly (Calls | null)[];
  private hasEnded = false;
  /**
   * The first operation that was open when its process had nothing left to run. The program may
   * have stopped waiting for it, so it is no violation.
   */
  private dropped: string | undefined;

  constructor(calls: readonly (Calls | null)[]) {
    this.calls = calls;
  }

  afterEvent(world: World, node: number): null {
    const state = stateOf(world.nodes[node]);
    if (state === null) return null;
    this.readNotes(world, node, state);
    const calls = this.calls[node];
    const [oldest] = calls?.process === state.life.id && hasRunOut(state) ? calls.open : [];
    if (oldest !== undefined)
      this.dropped ??= `${world.nodeIds[node]}'s ${typeOf(oldest.input) ?? 'operation'}`;
    return null;
  }

  private readNotes(world: World, node: number, { operations, life }: ProgramState): void {
    const { nodes, now: at, eventIndex: event } = world;
    const { incarnation } = nodes[node] as NodeView;
    const before = this.calls[node];
    // A supervisor's restart continues the notes of a node; any other start begins new ones.
    const read = before?.incarnation === incarnation ? before.read : 0;
    if (read === operations.version) return;
    let open = before?.process === life.id ? before.open : [];
    for (const { id, input } of operations.since(read)) {
      this.hasEnded ||= input === null;
      if (input === null) open = open.filter((call) => call.id !== id);
      else if (!mayBlock(input)) open = [...open, { id, input, at, event }];
    }
    const calls = { process: life.id, incarnation, read: operations.version, open };
    this.calls = this.calls.with(node, calls);
  }

  /** The oldest open operation of each running process. */
  private waiting({ nodes }: World): (Call & { readonly node: string })[] {
    return nodes.flatMap((node) => {
      const [state, calls] = [stateOf(node), this.calls[node.index]];
      const oldest = state?.ended === null && calls?.process === state.life.id && calls.open[0];
      return oldest ? [{ node: node.id, ...oldest }] : [];
    });
  }

  /** Since when an operation has been open with no fault active; Infinity if there is none. */
  private stalledSince(world: World): number {
    const oldest = Math.min(...this.waiting(world).map(({ at }) => at));
    return isCalm(world) ? Math.max(oldest, world.lastFaultAt) : Infinity;
  }

  overtimeUntil(world: World): number {
    const since = this.stalledSince(world);
    const patienceUs =
      world.config.recoveryUs ?? Math.max(RECOVERY_US * world.network.lossFactor, since);
    return world.now - since >= SLOW_US && patienceUs < Infinity ? since + patienceUs + 1 : 0;
  }

  tallied(world: World): RunFact[] {
    const dropped = this.dropped === undefined ? [] : [runFact('operation-dropped', this.dropped)];
    return this.stalledSince(world) < world.now / 2 ? ['stalled', ...dropped] : dropped;
  }

  atEnd(world: World): Finding | null {
    const { now, lastFaultAt } = world;
    const waiting = this.waiting(world);
    // The default grows with the run, so that a longer duration allows for longer timeouts.
    const boundUs =
      world.config.recoveryUs ?? Math.max(LEAST_HANG_US * world.network.lossFactor, now / 3);
    const hadTime = isCalm(world) && now - lastFaultAt >= boundUs;
    this.judged = this.hasEnded && (hadTime || waiting.length === 0);
    const hung = hadTime ? waiting.find(({ at }) => now - at > boundUs) : undefined;
    if (hung === undefined) return null;
    const { node, input, at, event } = hung;
    const call = `${node}'s operation ${JSON.stringify(input)}`;
    const type = typeOf(input) ?? 'an operation';
    const calm = lastFaultAt > 0 ? `, ${ms(now - lastFaultAt)} after the last fault` : '';
    const key = withoutValues(`${node} does not end ${type}`);
    return {
      message: `${call} is still open after ${ms(now - at)}${calm}`,
      key,
      aliases: [{ key }],
      facts: [{ text: `${call} began at ${ms(at)}`, node, ...(event < 0 ? {} : { event }) }],
    };
  }

  fork(): OpenOperations {
    return Object.assign(new OpenOperations(this.calls), this);
  }
}

export const operationsEnd: Invariant & Diagnoser = {
  id: OPERATIONS_END,
  title: 'every operation returns or throws once faults are over',
  source: 'the operations that programs record',
  waitsForProgress: true,
  diagnose: withWaits,
  create: ({ nodes }) => new OpenOperations(nodes.map(() => null)),
};

interface Stop {
  readonly process: object;
  readonly at: number;
  readonly event: number;
  /** Infinity if this stop is not checked. */
  readonly graceUs: number;
  readonly signal: string;
}

class Shutdowns implements Monitor {
  /** By node. Replaced, never changed: forks share it. */
  private stops: readonly (Stop | null)[];
  private hasExited = false;
  /** The nodes that run the user's code. They are the same in all forks. */
  private readonly ownNodes = new Set<number>();

  constructor(stops: readonly (Stop | null)[]) {
    this.stops = stops;
  }

  /** It takes a program that exited after SIGTERM, and none that is still stopping. */
  get judged(): boolean {
    return this.hasExited && this.stops.every((stop) => stop === null);
  }

  overtimeUntil(): number {
    const ends = this.stops.map((stop) => (stop === null ? 0 : stop.at + stop.graceUs));
    return Math.max(0, ...ends.filter(Number.isFinite));
  }

  tallied({ now }: World): RunFact[] {
    return this.overtimeUntil() > now ? ['stopping'] : [];
  }

  afterEvent(world: World, node: number): Finding | null {
    const state = stateOf(world.nodes[node]);
    const stop = this.stops[node] ?? null;
    if (stop === null) {
      if (state !== null && isApplication(state.life)) this.ownNodes.add(node);
      // A program that exits at once is down before any monitor sees it stopping.
      else if (state === null && this.ownNodes.has(node))
        this.hasExited ||= isLastStopped(world, node);
      if (state?.isStopping !== true || !isApplication(state.life)) return null;
      const { now: at, eventIndex: event } = world;
      const signal = stopSignalOf(state.life);
      this.set(node, { process: state.life.id, signal, at, event, graceUs: grantedUs(world) });
      return null;
    }
    if (state?.life.id === stop.process) {
      if (isHeldUp(world)) this.set(node, { ...stop, graceUs: Infinity });
      return null;
    }
    this.set(node, null);
    const isKilled = world.lastFault?.kind === 'kill' && world.lastFaultAt === world.now;
    this.hasExited ||= world.lastFaultAt < world.now;
    if (!isKilled || world.now !== stop.at + stop.graceUs) return null;
    const [{ id }, { signal }] = [world.nodes[node] as NodeView, stop];
    return {
      message: `${id} did not exit within ${ms(stop.graceUs)} of ${signal}, and had to be killed`,
      facts: [{ text: `${id} received ${signal} at ${ms(stop.at)}`, node: id, event: stop.event }],
    };
  }

  fork(): Shutdowns {
    return Object.assign(new Shutdowns(this.stops), this);
  }

  private set(node: number, stop: Stop | null): void {
    this.stops = this.stops.with(node, stop);
  }
}

/** The grace period to check. It is not checked if the `for` of a timeline has cut it short. */
function grantedUs(world: World): number {
  const fault = world.lastFault as { kind: string; graceUs: number; forUs?: number } | null;
  if (fault?.kind !== 'stop' || isHeldUp(world)) return Infinity;
  const { graceUs, forUs } = fault;
  return graceUs === 0 || (graceUs === forUs && graceUs < LEAST_HANG_US) ? Infinity : graceUs;
}

export const stopsInTime: Invariant = {
  id: 'programs/stops-in-time',
  title: 'a program that receives SIGTERM exits within its grace period',
  source: 'the rules of supervisors',
  create: ({ nodes }) => new Shutdowns(nodes.map(() => null)),
};
