/** How far a search goes: what may go wrong in one run and how often, and how long a run lasts. */
import { ChoiceClass, choiceClasses, eventIdentity } from '../engine/index.ts';
import type { Bounds, Choices, FaultAction, PendingEvent, World } from '../engine/index.ts';
import { cutsInForce, liarsOf, lieAbout, liesAbout } from '../faults/index.ts';
import type { Fault, RequestFault } from '../faults/index.ts';
import { cutAt, cuts } from './cuts.ts';
import { ProcessFaults } from './process-faults.ts';

/** Budgets of one run. */
export interface Scope {
  /** Events in a run. */
  readonly horizon: number;
  readonly crashes: number;
  /** Messages lost one by one; a message that is never delivered costs nothing. */
  readonly drops: number;
  readonly duplicates: number;
  /** Cuts, one at a time: two sides, or all messages to or from one node. */
  readonly partitions: number;
  /** What byzantine nodes say that is not so; a world without any has none. */
  readonly lies: number;
  /** From this term, ballot or view on, only who leads has timers that fire. */
  readonly maxEpoch: number;
  /** Operations of clients; in a world without clients, requests put into a leader's hands. */
  readonly operations: number;
  /** What else than a `put` is put into a leader's hands; each counts as an operation. */
  readonly requests: readonly RequestFault['command'][];
}

export const defaultScope: Scope = Object.freeze({
  horizon: 100,
  crashes: 3,
  drops: 4,
  duplicates: 3,
  partitions: 2,
  lies: 4,
  maxEpoch: 8,
  operations: 4,
  requests: Object.freeze([]),
});

/** What a byzantine node may do beside lying in a message. */
const LIAR_FAULTS = ['amnesia', 'twin'] as const;
type LiarFaultKind = (typeof LIAR_FAULTS)[number];

/** Events of a run for each node, and for all clients together. */
const HORIZON_EACH = 50;

/**
 * The default scope for so many nodes, with clients or without. The same story takes more messages
 * in a larger cluster: with 5 nodes, runs that show Figure 8 are 110 to 180 events long. What
 * clients ask for has to reach a leader first, and some of it only reads.
 */
export function scopeFor(nodes: number, hasClients: boolean): Scope {
  const horizon = HORIZON_EACH * (Math.min(nodes, 9) + Number(hasClients));
  return {
    ...defaultScope,
    horizon: Math.max(defaultScope.horizon, horizon),
    operations: defaultScope.operations * (hasClients ? 2 : 1),
  };
}

/** A world that nothing but its schedule troubles. */
export const faultless: Scope = Object.freeze({
  ...defaultScope,
  crashes: 0,
  drops: 0,
  duplicates: 0,
  partitions: 0,
  lies: 0,
});

/** Offers the faults that a scope still allows, and withholds what it does not. */
export class ScopedBounds implements Bounds {
  private readonly scope: Scope;
  private readonly spreadsRequests: boolean;
  private readonly budgets = new Int32Array(choiceClasses);
  private inherited: Int32Array | null = null;
  /** Whether a plain `put` is among the requests: not where clients write, nor without leaders. */
  private hasPut = true;
  /** Nobody ever leads: requests go to anyone, and only what the protocol names. */
  private isLeaderless = false;
  private isCut = false;
  private up: number[] = [];
  private down: number[] = [];
  private readonly processes = new ProcessFaults();
  /** The messages that may be lost; behind them come connections that may break. */
  private messages = 0;
  /** Byzantine nodes that are up. */
  private liars: number[] = [];
  private epochs: number[] = [];
  /** The epochs that each has entered, in their order, and with which events. */
  private entered: { readonly epoch: number; readonly since: number }[][] = [];
  private leads: boolean[] = [];
  /** How many believe to lead. */
  leaders = 0;

  /** `spreadsRequests`: over all nodes, and over keys, so that a write hides no lost one. */
  constructor(scope: Scope, spreadsRequests = false) {
    this.spreadsRequests = spreadsRequests;
    this.scope = scope;
  }

  begin(world: World): void {
    const { scope, budgets, inherited } = this;
    budgets.fill(0);
    budgets[ChoiceClass.client] = scope.operations;
    budgets[ChoiceClass.crash] = scope.crashes;
    budgets[ChoiceClass.drop] = scope.drops;
    budgets[ChoiceClass.duplicate] = scope.duplicates;
    budgets[ChoiceClass.partition] = scope.partitions;
    budgets[ChoiceClass.lie] = scope.lies;
    // In the middle of a run somebody may lead who did not at its start.
    if (inherited === null) this.isLeaderless = isLeaderless(world);
    else budgets.set(inherited);
    this.inherited = null;
    this.hasPut = world.clients.length === 0 && (world.protocol.takesPuts ?? !this.isLeaderless);
    this.leaders = 0;
    this.epochs = world.nodes.map(() => 0);
    this.entered = world.nodes.map(() => []);
    this.leads = world.nodes.map(() => false);
    this.lookAtAll(world);
  }

  /** What is left of each budget, by class. */
  get left(): Int32Array {
    return this.budgets.slice();
  }

  /** The next run goes on from a copy of a world in which so much was left. */
  goOnWith(left: Int32Array): void {
    this.inherited = left;
  }

  afterEvent(world: World, actor: number): void {
    if (actor < 0) this.lookAtAll(world);
    else if (actor < this.leads.length) this.lookAt(world, actor);
  }

  /** Whether a message comes out of a later epoch to a node that believes to lead. */
  isNewsToLeader({ from, actor, cause }: PendingEvent): boolean {
    const { leads, epochs, entered } = this;
    if (leads[actor] !== true || from < 0 || from >= epochs.length) return false;
    const later = entered[from]?.find(({ epoch }) => epoch > (epochs[actor] as number));
    return later !== undefined && cause >= later.since;
  }

  isFromLeader({ from }: PendingEvent): boolean {
    return this.leads[from] === true;
  }

  mayFire(node: number): boolean {
    return this.leads[node] === true || (this.epochs[node] as number) < this.scope.maxEpoch;
  }

  mayInvoke(): boolean {
    return (this.budgets[ChoiceClass.client] as number) > 0;
  }

  count(choiceClass: ChoiceClass, messages: number): number {
    const { budgets, up, processes } = this;
    switch (choiceClass) {
      case ChoiceClass.client:
        if ((budgets[choiceClass] as number) === 0) return 0;
        return this.leaders * this.kinds;
      case ChoiceClass.restart:
        return this.down.length;
      case ChoiceClass.heal:
        return this.isCut ? 1 : 0;
      case ChoiceClass.crash:
        return (budgets[choiceClass] as number) === 0 ? 0 : up.length + processes.ends.length;
      case ChoiceClass.drop:
        this.messages = messages;
        return (budgets[choiceClass] as number) === 0 ? 0 : messages + processes.breaks;
      case ChoiceClass.duplicate:
        return (budgets[choiceClass] as number) === 0 ? 0 : messages;
      case ChoiceClass.partition:
        return this.isCut || (budgets[choiceClass] as number) === 0 ? 0 : cuts(this.leads.length);
      case ChoiceClass.lie:
        if ((budgets[choiceClass] as number) === 0) return 0;
        return messages * liesAbout + this.liars.length * LIAR_FAULTS.length;
      default:
        return 0;
    }
  }

  fault(world: World, choiceClass: ChoiceClass, index: number, choices: Choices): FaultAction {
    return this.faultOf(world, choiceClass, index, choices);
  }

  nodeOf(choiceClass: ChoiceClass, index: number, choices: Choices): number {
    switch (choiceClass) {
      case ChoiceClass.restart:
        return this.down[index] as number;
      case ChoiceClass.crash:
        return this.up[index] ?? this.processes.ends[index - this.up.length]?.node ?? -1;
      case ChoiceClass.drop:
        return index < this.messages ? choices.message(index).actor : -1;
      case ChoiceClass.duplicate:
        return choices.repeatable(index).actor;
      case ChoiceClass.lie:
        return this.lieAt(index, choices)?.actor ?? this.liarFaultAt(index, choices)[1];
      case ChoiceClass.client:
        return this.leaderAt(this.placeOf(index));
      default:
        return -1;
    }
  }

  taken(choiceClass: ChoiceClass): void {
    if ((this.budgets[choiceClass] as number) > 0) (this.budgets[choiceClass] as number)--;
  }

  private faultOf(world: World, choiceClass: ChoiceClass, index: number, choices: Choices): Fault {
    switch (choiceClass) {
      case ChoiceClass.restart:
        return { kind: 'restart', nodes: [world.nodeIds[this.down[index] as number] as string] };
      case ChoiceClass.crash: {
        const { up, processes } = this;
        const node = world.nodeIds[up[index] ?? -1];
        if (node === undefined) return processes.end(world, index - up.length);
        return { kind: 'crash', nodes: [node] };
      }
      case ChoiceClass.drop:
        if (index >= this.messages) return this.processes.break(index - this.messages);
        return { kind: 'lose', message: eventIdentity(world, choices.message(index)) };
      case ChoiceClass.duplicate:
        return { kind: 'repeat', message: eventIdentity(world, choices.repeatable(index)) };
      case ChoiceClass.partition:
        return cutAt(world.nodeIds, index);
      case ChoiceClass.lie: {
        const message = this.lieAt(index, choices);
        if (message !== null) return lieAbout(world, liarsOf(world), message, index % liesAbout);
        const [kind, node] = this.liarFaultAt(index, choices);
        return { kind, nodes: [world.nodeIds[node] as string] };
      }
      case ChoiceClass.client: {
        const node = world.nodeIds[this.leaderAt(this.placeOf(index))] as string;
        return { kind: 'request', node, command: this.commandAt(index) };
      }
      default:
        return { kind: 'heal', what: 'partitions' };
    }
  }

  /** The message that a lie is about; null: the index means amnesia or a twin. */
  private lieAt(index: number, choices: Choices): PendingEvent | null {
    return choices.fromLiars()[Math.floor(index / liesAbout)] ?? null;
  }

  private liarFaultAt(index: number, choices: Choices): readonly [LiarFaultKind, number] {
    const place = index - choices.fromLiars().length * liesAbout;
    const node = this.liars[Math.floor(place / LIAR_FAULTS.length)] as number;
    return [LIAR_FAULTS[place % LIAR_FAULTS.length] as LiarFaultKind, node];
  }

  /** A `put`, where it is one of them, and what else there is to ask. */
  private get kinds(): number {
    return (this.hasPut ? 1 : 0) + this.scope.requests.length;
  }

  /** Which leader a request goes to: all kinds for the first, then all for the next. */
  private placeOf(index: number): number {
    return Math.floor(index / this.kinds);
  }

  private commandAt(index: number): RequestFault['command'] {
    const { requests, operations } = this.scope;
    const kind = (index % this.kinds) + (this.hasPut ? 0 : 1);
    const value = operations - (this.budgets[ChoiceClass.client] as number);
    const key = 'xyzw'.charAt(this.spreadsRequests ? value % 4 : 0);
    return requests[kind - 1] ?? { type: 'put', key, value };
  }

  private lookAtAll(world: World): void {
    this.isCut = cutsInForce(world).length > 0;
    this.up = [];
    this.down = [];
    this.liars = [];
    for (const { index, status } of world.nodes) {
      if (status === 'up' && world.isByzantine(index)) this.liars.push(index);
      if (status === 'up') this.up.push(index);
      else if (status === 'down') this.down.push(index);
      this.lookAt(world, index);
    }
    this.processes.lookAtAll(world);
  }

  private lookAt(world: World, node: number): void {
    this.processes.lookAt(world, node);
    const state = world.nodes[node]?.state ?? null;
    const seen = state === null ? null : world.protocol.observe(state);
    const leads = seen !== null && (seen.leads || this.isLeaderless || this.spreadsRequests);
    const epoch = seen?.epoch ?? 0;
    if (epoch !== this.epochs[node]) {
      this.entered[node]?.push({ epoch, since: world.eventIndex });
    }
    this.epochs[node] = epoch;
    if (leads === this.leads[node]) return;
    this.leads[node] = leads;
    this.leaders += leads ? 1 : -1;
  }

  private leaderAt(index: number): number {
    let rest = index;
    let node = this.leads.indexOf(true);
    while (rest-- > 0) node = this.leads.indexOf(true, node + 1);
    return node;
  }
}

/** Logs have leaders, if not at every moment; who is down does not say. */
function isLeaderless({ nodes, protocol }: World): boolean {
  const seen = nodes.flatMap(({ state }) => (state === null ? [] : protocol.observe(state)));
  return seen.length > 0 && seen.every(({ leads, log }) => !leads && log === null);
}
