/**
 * A world as a model. The next event may be any message in flight, armed timer or disk sync, or,
 * within budgets, any request, crash, restart or duplication. Time is frozen and every draw is 0.
 */
import {
  assert,
  type AnyMessage,
  type Command,
  type NodeId,
  type Request,
  type Violation,
  type WorldConfig,
  unlessKnown,
} from '../../../engine/index.ts';
import type { Fingerprint, Model, Property } from '../model.ts';
import { ActionKind, encode, kindOf, messageName, operandOf, requestStep } from './actions.ts';
import { auditInert } from './audit.ts';
import { describeBounds, type WorldBounds } from './bounds.ts';
import { armedTimers, NodeStatesTable, type NodeStates, type Transition } from './node-states.ts';
import type { MessagePart, NodePart, Parts } from './parts.ts';
import { WorldPrint } from './fingerprint.ts';
import { CRASHES, merge, REPEATS, REQUESTS, TIMERS, type WorldState } from './state.ts';

const CLIENT = 'script';

interface Timer {
  readonly node: number;
  /** See `timerId`. */
  readonly id: string;
  /** The position of its counter in a state, or 0 when it has no limit. */
  readonly counter: number;
  readonly limit: number;
}

/**
 * Deliveries that change nothing and send nothing are skipped. That loses no behaviour, because a
 * message may stay in flight forever.
 */
export class WorldModel implements Model<WorldState, number> {
  readonly name: string;
  readonly bounds: string;
  readonly protocol: WorldConfig['protocol'];
  readonly properties: readonly Property<WorldState>[];
  private readonly limits: WorldBounds;
  private readonly table: NodeStatesTable;
  private readonly parts: Parts;
  private readonly nodeIds: readonly NodeId[];
  private readonly limited: readonly string[];
  /** Where messages begin in a state. */
  private readonly base: number;
  private readonly timers: Timer[] = [];
  private readonly timerNumbers = new Map<string, number>();
  /** The actions that need no message, cached by the id of the node states. */
  private readonly ownActions: (readonly number[])[] = [];
  private readonly print: WorldPrint;
  /** Caches `isInert` by node part and message. */
  private readonly inertness = new Map<number, boolean>();

  /** The world's own clients and faults are ignored. The bounds define requests and faults. */
  constructor(config: WorldConfig, bounds: WorldBounds) {
    assert(!config.network.fifo, 'exhaustive search lets links reorder');
    assert(config.nodes <= 7, 'exhaustive search is for at most seven nodes');
    this.protocol = config.protocol;
    this.limits = bounds;
    this.limited = Object.keys(bounds.timers);
    this.base = TIMERS + this.limited.length;
    const { symmetric } = bounds;
    const alone = { ...config, clients: null, director: null, bounds: {} };
    this.table = new NodeStatesTable(alone, symmetric);
    this.parts = this.table.parts;
    this.nodeIds = this.table.world.nodeIds;
    const named = bounds.requests.some((request) => namesAny(request, this.nodeIds));
    assert(!symmetric || !named, 'requests that name nodes do not take them as interchangeable');
    this.print = new WorldPrint(this.table, symmetric, this.base);
    this.name = config.protocol.name;
    this.bounds = describeBounds(config.nodes, bounds);
    this.properties = [
      { id: 'invariants', kind: 'always', holds: (state) => this.violationIn(state) === null },
    ];
  }

  /** The violation in a state, if any. */
  violationIn(state: WorldState): Violation | null {
    return unlessKnown(this.statesOf(state).violation);
  }

  /** The entries of `known` whose failures have occurred so far, by index. */
  get knownEntries(): ReadonlySet<number> {
    return this.table.knownEntries;
  }

  /** The facts of the latest state's monitors. Those of rules cover all states so far. */
  tallied(): string[] {
    const { world } = this.table;
    return world.watchers.flatMap(({ monitor }) => monitor.tallied?.(world) ?? []);
  }

  /** Describes a message that was wrongly declared inert, or returns null. */
  auditInert(): string | null {
    return auditInert(this.table, this.limits.inert);
  }

  initial(): readonly WorldState[] {
    const { states, sent } = this.table.start;
    const counters = new Array<number>(this.base - 1).fill(0);
    return [[states.id, ...counters, ...sent]];
  }

  actions(state: WorldState, into: number[]): void {
    const { limits, parts, base } = this;
    const states = this.statesOf(state);
    if (states.violation?.isKnown === true) return;
    const mayRepeat = (state[REPEATS] as number) < limits.repeats;
    let before = -1;
    for (let i = base; i < state.length; i++) {
      const message = state[i] as number;
      if (message === before) continue;
      before = message;
      if (states.runtimes[(parts.messages[message] as MessagePart).to]?.status !== 'up') continue;
      into.push(encode(ActionKind.deliver, message));
      if (mayRepeat) into.push(encode(ActionKind.repeat, message));
    }
    const own = (this.ownActions[states.id] ??= this.listOwn(states));
    const request = state[REQUESTS] as number;
    const mayCrash = (state[CRASHES] as number) < limits.crashes;
    for (let i = 0; i < own.length; i++) {
      const action = own[i] as number;
      const kind = kindOf(action);
      if (kind === ActionKind.crash && !mayCrash) continue;
      if (kind === ActionKind.restart && !this.mayRestart(state)) continue;
      if (kind === ActionKind.fire) {
        const { counter, limit } = this.timers[operandOf(action)] as Timer;
        if (counter > 0 && (state[counter] as number) >= limit) continue;
      }
      if (kind !== ActionKind.request) into.push(action);
      else if (request < limits.requests.length) {
        into.push(encode(ActionKind.request, request * 8 + operandOf(action)));
      }
    }
  }

  next(state: WorldState, action: number): WorldState | null {
    const states = this.statesOf(state);
    const kind = kindOf(action);
    // A duplicate has the same effect on the nodes as an ordinary delivery.
    const key = kind === ActionKind.repeat ? action - ActionKind.repeat : action;
    let transition = states.transitions.get(key);
    if (transition === undefined) {
      transition = this.execute(states, key);
      states.transitions.set(key, transition);
    }
    const { states: after, sent } = transition;
    if (after === states && sent.length === 0) return null;
    if (after.epoch > this.limits.maxEpoch) return null;
    const gone = kind === ActionKind.deliver ? operandOf(action) : -1;
    const next = merge(state, this.base, gone, sent);
    if (this.limits.inert !== undefined) this.forgetInert(next, after);
    if (after === states && next.length + (gone < 0 ? 0 : 1) === state.length) return null;
    next[0] = after.id;
    const counter = this.counterOf(action);
    if (counter > 0) (next[counter] as number)++;
    return next;
  }

  fingerprint(state: WorldState, into: Fingerprint): void {
    this.print.of(state, this.statesOf(state), into);
  }

  describe(state: WorldState, action: number): readonly string[] {
    const operand = operandOf(action);
    const node = this.nodeIds[this.nodeOf(action)] as NodeId;
    switch (kindOf(action)) {
      case ActionKind.deliver:
        return [`deliver ${this.messageName(state, operand)}`];
      case ActionKind.repeat: {
        const name = this.messageName(state, operand);
        return [`duplicate ${name}`, `deliver ${name}`];
      }
      case ActionKind.fire:
        return [`fire ${node} ${(this.timers[operand] as Timer).id}`];
      case ActionKind.sync:
        return [`deliver ${node} disk`];
      case ActionKind.request:
        return [requestStep(node, this.limits.requests[operand >>> 3] as Command)];
      case ActionKind.crash:
        return [`crash ${node}`];
      case ActionKind.restart:
        return [`restart ${node}`];
    }
  }

  /** Every crash whose node is not down was followed by a restart. */
  private mayRestart(state: WorldState): boolean {
    const { restarts } = this.limits;
    if (restarts === undefined) return true;
    const down = this.statesOf(state).runtimes.filter(({ status }) => status === 'down');
    return (state[CRASHES] as number) - down.length < restarts;
  }

  /** Removes the inert messages from a state that is being built. */
  private forgetInert(state: number[], states: NodeStates): void {
    let end = this.base;
    for (let i = end; i < state.length; i++) {
      const message = this.parts.messages[state[i] as number] as MessagePart;
      if (!this.isInert(message, states.nodes[message.to] as NodePart)) state[end++] = message.id;
    }
    state.length = end;
  }

  private isInert(message: MessagePart, receiver: NodePart): boolean {
    const { state } = receiver.runtime;
    if (state === null) return false;
    const key = receiver.id * 0x10_0000 + message.id;
    let known = this.inertness.get(key);
    if (known === undefined) {
      known = this.limits.inert?.(message.payload as AnyMessage, state) ?? false;
      this.inertness.set(key, known);
    }
    return known;
  }

  private statesOf(state: WorldState): NodeStates {
    return this.table.all[state[0] as number] as NodeStates;
  }

  private listOwn(states: NodeStates): readonly number[] {
    const list: number[] = [];
    for (const part of states.nodes) {
      const { index, runtime } = part;
      if (runtime.status !== 'up') {
        list.push(encode(ActionKind.restart, index));
        continue;
      }
      if (runtime.disk.syncing > 0) list.push(encode(ActionKind.sync, index));
      list.push(encode(ActionKind.request, index));
      for (const id of armedTimers(part)) {
        list.push(encode(ActionKind.fire, this.timerNumber(index, id)));
      }
      list.push(encode(ActionKind.crash, index));
    }
    return list;
  }

  private timerNumber(node: number, id: string): number {
    const known = this.timerNumbers.get(`${node} ${id}`);
    if (known !== undefined) return known;
    const name = id.split('/')[0] as string;
    const position = this.limited.indexOf(name);
    const limit = this.limits.timers[name] ?? Infinity;
    this.timerNumbers.set(`${node} ${id}`, this.timers.length);
    return this.timers.push({ node, id, counter: position < 0 ? 0 : TIMERS + position, limit }) - 1;
  }

  private execute(states: NodeStates, action: number): Transition {
    const { table } = this;
    const node = this.nodeOf(action);
    const nodes = [this.nodeIds[node] as NodeId];
    const operand = operandOf(action);
    switch (kindOf(action)) {
      case ActionKind.fire:
        return table.fire(states, node, (this.timers[operand] as Timer).id);
      case ActionKind.sync:
        return table.sync(states, node);
      case ActionKind.request:
        return table.request(states, node, this.requestNumber(operand >>> 3));
      case ActionKind.crash:
        return table.fault(states, node, { kind: 'crash', nodes });
      case ActionKind.restart:
        return table.fault(states, node, { kind: 'restart', nodes });
      case ActionKind.deliver:
      case ActionKind.repeat:
        return table.deliver(states, this.parts.messages[operand] as MessagePart);
    }
  }

  private requestNumber(index: number): Request {
    const command = this.limits.requests[index] as Command;
    return { client: CLIENT, sequence: index + 1, command, attempt: 1 };
  }

  /** The node that an action happens to. */
  private nodeOf(action: number): number {
    const operand = operandOf(action);
    switch (kindOf(action)) {
      case ActionKind.deliver:
      case ActionKind.repeat:
        return (this.parts.messages[operand] as MessagePart).to;
      case ActionKind.fire:
        return (this.timers[operand] as Timer).node;
      case ActionKind.request:
        return operand & 7;
      case ActionKind.sync:
      case ActionKind.crash:
      case ActionKind.restart:
        return operand;
    }
  }

  /** The position of the counter that an action raises; 0: none. */
  private counterOf(action: number): number {
    switch (kindOf(action)) {
      case ActionKind.request:
        return REQUESTS;
      case ActionKind.crash:
        return CRASHES;
      case ActionKind.repeat:
        return REPEATS;
      case ActionKind.fire:
        return (this.timers[operandOf(action)] as Timer).counter;
      default:
        return 0;
    }
  }

  private messageName(state: WorldState, message: number): string {
    const { messages } = this.parts;
    const others = state.slice(this.base).map((id) => messages[id] as MessagePart);
    return messageName(this.table.world, messages[message] as MessagePart, others);
  }
}

/** Whether a command mentions a node, alone or in a list of names. */
function namesAny(request: Command, nodeIds: readonly NodeId[]): boolean {
  const words = Object.values(request).flatMap((field) =>
    typeof field === 'string' ? field.split(/[\s,]+/) : [],
  );
  return words.some((word) => nodeIds.includes(word));
}
