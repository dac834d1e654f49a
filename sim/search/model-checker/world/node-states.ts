/**
 * A world without its messages: node states, disks, timers and monitors. Most explored states
 * differ only in their messages, so the engine executes each event once per combination of node
 * states, and the result is cached.
 */
import {
  assert,
  EventKind,
  EventQueue,
  finish,
  forkWatchers,
  isOfUser,
  isTimer,
  mix,
  PendingEvents,
  timerId,
  World,
  type FaultAction,
  type NodeRuntime,
  type PendingEvent,
  type Request,
  type Strategy,
  type TimerRecord,
  type Violation,
  type Watcher,
  type WorldConfig,
} from '../../../engine/index.ts';
import { Parts, type MessagePart, type NodePart } from './parts.ts';

export interface NodeStates {
  readonly id: number;
  readonly runtimes: readonly NodeRuntime[];
  readonly nodes: readonly NodePart[];
  /** The monitor of each invariant. */
  readonly watchers: readonly Watcher[];
  readonly violation: Violation | null;
  /** The highest epoch of its nodes. */
  readonly epoch: number;
  /** The cached result of each event. */
  readonly transitions: Map<number, Transition>;
  /**
   * The cached results of `NodeStatesTable.low` and `high`, indexed by permutation of the nodes.
   */
  readonly lows: (number | undefined)[];
  readonly highs: (number | undefined)[];
}

export interface Transition {
  readonly states: NodeStates;
  /** The ids of the messages that were sent, in ascending order. */
  readonly sent: readonly number[];
}

/** Time stays at zero and every draw is 0, so only order and faults are explored. */
const orderOnly: Strategy = {
  name: 'exhaustive',
  order: 'untimed',
  begin() {},
  choose: () => 0,
  draw: () => 0,
};

const MONITOR_SEEDS = [0x3c6ef372, 0x1f83d9ab] as const;

export class NodeStatesTable {
  readonly all: NodeStates[] = [];
  readonly start: Transition;
  readonly world: World;
  readonly parts: Parts;
  /** The entries of `known` whose failures have occurred, by index. */
  readonly knownEntries = new Set<number>();
  private readonly byKey = new Map<string, NodeStates>();

  constructor(config: WorldConfig, symmetric: boolean) {
    const { network } = config;
    const reliable = { ...network, lossPpm: 0, duplicatePpm: 0 };
    // Equal messages are stored once and shared between states, so no handler may change them.
    this.world = new World({ ...config, network: reliable, careful: true }, orderOnly);
    this.parts = new Parts(this.world.nodeIds, symmetric, isOfUser(config.protocol));
    this.start = this.transition([]);
  }

  deliver(states: NodeStates, { kind, to, from, payload }: MessagePart): Transition {
    return this.execute(states, (world) => {
      own(world, to);
      world.perform(world.schedule.add(kind, 0, to, from, payload, '', '', -1));
    });
  }

  fire(states: NodeStates, node: number, timer: string): Transition {
    return this.execute(states, (world) => {
      const { timers } = own(world, node);
      const { name, key } = timers.get(timer) as TimerRecord;
      world.schedule.arm(EventKind.timer, timers, node, name, key, 0, -1);
      const event = world.schedule.peek();
      assert(event !== null, 'a timer that was armed is pending');
      world.perform(event);
    });
  }

  sync(states: NodeStates, node: number): Transition {
    return this.execute(states, (world) => {
      own(world, node);
      world.perform(world.schedule.add(EventKind.disk, 0, node, -1, null, '', '', -1));
    });
  }

  request(states: NodeStates, node: number, request: Request): Transition {
    return this.execute(states, (world) => {
      own(world, node);
      world.perform(world.schedule.add(EventKind.request, 0, node, -1, request, '', '', -1));
    });
  }

  fault(states: NodeStates, node: number, action: FaultAction): Transition {
    return this.execute(states, (world) => {
      own(world, node);
      world.perform(world.scheduleFault(0, action));
    });
  }

  /**
   * The low 32 bits of the nodes' contribution to the state hash, under a permutation of the node
   * ids (symmetry reduction).
   */
  low(states: NodeStates, renaming: number): number {
    return (states.lows[renaming] ??= this.sum(states, renaming, 0));
  }

  high(states: NodeStates, renaming: number): number {
    return (states.highs[renaming] ??= this.sum(states, renaming, 1));
  }

  /** Loads these node states into the world and performs an event. */
  private execute(states: NodeStates, perform: (world: World) => void): Transition {
    const { world } = this;
    // With a new token, each node is copied before its first write.
    world.token = {};
    world.nodes = states.runtimes.slice();
    world.watchers = forkWatchers(states.watchers);
    world.schedule = new PendingEvents(new EventQueue(8));
    world.now = 0;
    world.lastFaultAt = 0;
    world.violation = states.violation;
    world.known = undefined;
    perform(world);
    return this.transition(states.nodes);
  }

  /** Captures the world as node states and messages. `before` holds the previous node parts. */
  private transition(before: readonly NodePart[]): Transition {
    const { world, parts } = this;
    const sent: number[] = [];
    world.schedule.each((event: PendingEvent) => {
      // Timers and syncs are part of the node states.
      if (isTimer(event) || event.kind === EventKind.disk) return;
      const { kind, actor, from, payload } = event;
      sent.push(parts.message(kind, actor, from, payload).id);
    });
    sent.sort((a, b) => a - b);
    const nodes = world.nodes.map((runtime, i) => {
      const part = before[i];
      return part !== undefined && runtime.owner !== world.token ? part : parts.node(runtime);
    });
    return { states: this.intern(nodes), sent };
  }

  private intern(nodes: readonly NodePart[]): NodeStates {
    const { watchers, violation, known } = this.world;
    for (const entry of known?.entries ?? []) this.knownEntries.add(entry);
    const monitorHashes = watchers.map(({ monitor }) => monitor.hash?.() ?? 0);
    const ids = nodes.map(({ id }) => id);
    const violated = violation?.isKnown ? 'known' : (violation?.invariant ?? '');
    const key = `${ids.join()};${monitorHashes.join()};${violated}`;
    let states = this.byKey.get(key);
    if (states === undefined) {
      const transitions = new Map<number, Transition>();
      const id = this.all.length;
      // Uses the parts' runtimes, so that equal nodes are stored once across all combinations.
      const runtimes = nodes.map(({ runtime }) => runtime);
      const epoch = Math.max(...runtimes.map((runtime) => this.epochOf(runtime)));
      states = {
        id,
        runtimes,
        nodes,
        watchers,
        violation,
        epoch,
        transitions,
        lows: [],
        highs: [],
      };
      this.all.push(states);
      this.byKey.set(key, states);
    }
    return states;
  }

  private epochOf({ state }: NodeRuntime): number {
    return state === null ? 0 : this.world.protocol.observe(state).epoch;
  }

  private sum({ nodes, watchers, violation }: NodeStates, renaming: number, lane: 0 | 1): number {
    const { parts } = this;
    const place = (node: number) => parts.place(node, renaming);
    let h: number = MONITOR_SEEDS[lane];
    for (const { monitor } of watchers) h = mix(h, monitor.hash?.(place) ?? 0);
    let sum = finish(mix(h, violation === null ? 0 : violation.isKnown ? 2 : 1));
    for (const part of nodes) {
      sum =
        (sum + (lane === 0 ? parts.nodeLow(part, renaming) : parts.nodeHigh(part, renaming))) | 0;
    }
    return sum;
  }
}

/**
 * Returns a writable copy of the node. Clears the queue positions of its timers, because they
 * belong to the previous queue.
 */
function own(world: World, index: number): NodeRuntime {
  const node = world.own(index);
  for (const timer of node.timers.values()) {
    timer.slot = -1;
    timer.deadline = 0;
  }
  return node;
}

/** The ids of a node's armed timers, sorted. */
export function armedTimers({ runtime }: NodePart): readonly string[] {
  const armed: string[] = [];
  for (const { armed: isArmed, name, key } of runtime.timers.values()) {
    if (isArmed) armed.push(timerId(name, key));
  }
  return armed.sort((a, b) => (a < b ? -1 : 1));
}
