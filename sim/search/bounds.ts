/** The faults that an untimed strategy can choose from at each step. */
import { isLeaderless, isNeededForRecovery } from '../faults/index.ts';
import {
  leftOf,
  type TimerRecord,
  ChoiceClass,
  choiceClasses,
  eventIdentity,
} from '../engine/index.ts';
import type { Bounds, Choices, FaultAction, PendingEvent, World } from '../engine/index.ts';
import { activePartitions, lieAbout, liesAbout, permits } from '../faults/index.ts';
import type { Fault, RequestFault } from '../faults/index.ts';
import { crashOf } from './crash.ts';
import { partitionAt, partitionCount } from './partitions.ts';
import { ProcessFaults } from './process-faults.ts';
import type { Scope } from './scope.ts';
import { passesLastEpoch } from './last-epoch.ts';

/** Byzantine faults other than altered messages. */
const NODE_FAULTS = ['amnesia', 'twin'] as const;
type NodeFaultKind = (typeof NODE_FAULTS)[number];

const KEYS = 'xyzw';

const STATED = [
  [ChoiceClass.crash, 'crashes'],
  [ChoiceClass.client, 'requests'],
  [ChoiceClass.duplicate, 'repeats'],
  [ChoiceClass.drop, 'losses'],
] as const;

/** Offers the faults that a scope still allows, and withholds what it does not. */
export class ScopedBounds implements Bounds {
  private readonly scope: Scope;
  private readonly spreadsRequests: boolean;
  /** The number of keys that `put`s use. */
  private readonly keys: number;
  private readonly budgets = new Int32Array(choiceClasses);
  private inherited: Int32Array | null = null;
  /** Whether requests include `put`. By default only with leaders and without clients. */
  private hasPut = true;
  /** Without leaders, requests go to any node and are only those that the protocol lists. */
  private isLeaderless = false;
  private isPartitioned = false;
  /** The nodes that are up and may crash. */
  private up: number[] = [];
  private down: number[] = [];
  private readonly processes: ProcessFaults;
  /** The indices of the partitions that the fault model allows, or null for all. */
  private allowedPartitions: readonly number[] | null = null;
  private mayLose = true;
  /** The scenario bounds the epochs, so each timer is tried in place of `scope.maxEpoch`. */
  private hasLastEpoch = false;
  /** The number of messages that may be lost. Breakable connections are listed after them. */
  private messages = 0;
  /** Byzantine nodes that are up. */
  private byzantine: number[] = [];
  private epochs: number[] = [];
  /** By node: the epochs that it has entered, in order, each with its event index. */
  private entered: { readonly epoch: number; readonly since: number }[][] = [];
  private leads: boolean[] = [];
  private recovers: boolean[] = [];
  /** The number of nodes that believe they lead. */
  leaders = 0;

  /** `spreadsRequests`: spreads them over nodes and keys, so that no write hides a lost one. */
  constructor(scope: Scope, spreadsRequests = false, hasOneKey = !spreadsRequests) {
    this.keys = hasOneKey ? 1 : KEYS.length;
    this.spreadsRequests = spreadsRequests;
    this.scope = scope;
    this.processes = new ProcessFaults((fault) => this.permits(fault));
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
    this.applyFaultModel(world);
    // A resumed run keeps the initial answer, because a node may have become leader since.
    if (inherited === null) this.isLeaderless = isLeaderless(world);
    else budgets.set(inherited);
    this.inherited = null;
    this.applyStatedBounds(world);
    this.hasPut = world.clients.length === 0 && (world.protocol.takesPuts ?? !this.isLeaderless);
    this.leaders = 0;
    this.epochs = world.nodes.map(() => 0);
    this.entered = world.nodes.map(() => []);
    this.leads = world.nodes.map(() => false);
    this.recovers = world.nodes.map(() => false);
    this.lookAtAll(world);
  }

  /** What is left of each budget, by class. */
  get left(): Int32Array {
    return this.budgets.slice();
  }

  /** Makes the next run start with these budgets, because it continues a forked world. */
  goOnWith(left: Int32Array): void {
    this.inherited = left;
  }

  afterEvent(world: World, actor: number): void {
    if (actor < 0) return this.lookAtAll(world);
    if (actor >= this.leads.length) return;
    const recovered = this.recovers[actor];
    this.lookAt(world, actor);
    // That changes which nodes may crash.
    if (this.recovers[actor] !== recovered) this.lookAtAll(world);
  }

  /** Whether a message from a later epoch goes to a node that believes it leads. */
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
    if (this.hasLastEpoch) return true;
    return this.leads[node] === true || (this.epochs[node] as number) < this.scope.maxEpoch;
  }

  withholds(world: World, actor: number, { name, key, deadline }: TimerRecord): boolean {
    return this.hasLastEpoch && passesLastEpoch(world, { actor, name, key, at: deadline });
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
        return this.isPartitioned ? 1 : 0;
      case ChoiceClass.crash:
        return (budgets[choiceClass] as number) === 0 ? 0 : up.length + processes.ends.length;
      case ChoiceClass.drop:
        this.messages = this.mayLose ? messages : 0;
        return (budgets[choiceClass] as number) === 0 ? 0 : this.messages + processes.breaks;
      case ChoiceClass.duplicate:
        return (budgets[choiceClass] as number) === 0 ? 0 : messages;
      case ChoiceClass.partition:
        if (this.isPartitioned || (budgets[choiceClass] as number) === 0) return 0;
        return this.allowedPartitions?.length ?? partitionCount(this.leads.length);
      case ChoiceClass.lie:
        if ((budgets[choiceClass] as number) === 0) return 0;
        return messages * liesAbout + this.byzantine.length * NODE_FAULTS.length;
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
        return this.lieAt(index, choices)?.actor ?? this.nodeFaultAt(index, choices)[1];
      case ChoiceClass.client:
        return this.leaderAt(this.placeOf(index));
      default:
        return -1;
    }
  }

  taken(choiceClass: ChoiceClass): void {
    if ((this.budgets[choiceClass] as number) > 0) (this.budgets[choiceClass] as number)--;
  }

  private permits(fault: Fault): boolean {
    const { faults } = this.scope;
    return faults === undefined || permits(faults, fault);
  }

  /** The world would refuse more, even if a strategy has widened its scope. */
  private applyStatedBounds(world: World): void {
    const { budgets } = this;
    this.hasLastEpoch = world.config.bounds?.epochs !== undefined;
    for (const [choiceClass, bound] of STATED) {
      budgets[choiceClass] = Math.min(budgets[choiceClass] as number, leftOf(world, bound));
    }
  }

  private applyFaultModel({ nodeIds }: World): void {
    const { faults } = this.scope;
    if (faults === undefined) return;
    // Any message can be chosen, so the model must allow the fault on all links.
    this.mayLose = faults.loss?.length === nodeIds.length;
    if (faults.duplicate?.length !== nodeIds.length) this.budgets[ChoiceClass.duplicate] = 0;
    this.allowedPartitions ??= Array.from(
      { length: partitionCount(nodeIds.length) },
      (_, i) => i,
    ).filter((i) => permits(faults, partitionAt(nodeIds, i)));
  }

  private faultOf(world: World, choiceClass: ChoiceClass, index: number, choices: Choices): Fault {
    switch (choiceClass) {
      case ChoiceClass.restart:
        return { kind: 'restart', nodes: [world.nodeIds[this.down[index] as number] as string] };
      case ChoiceClass.crash: {
        const { up, processes } = this;
        const node = up[index];
        if (node === undefined) return processes.end(world, index - up.length);
        return crashOf(world, node, this.scope);
      }
      case ChoiceClass.drop:
        if (index >= this.messages) return this.processes.break(index - this.messages);
        return { kind: 'lose', message: eventIdentity(world, choices.message(index)) };
      case ChoiceClass.duplicate:
        return { kind: 'repeat', message: eventIdentity(world, choices.repeatable(index)) };
      case ChoiceClass.partition:
        return partitionAt(world.nodeIds, this.allowedPartitions?.[index] ?? index);
      case ChoiceClass.lie: {
        const message = this.lieAt(index, choices);
        if (message !== null) return lieAbout(world, message, index % liesAbout);
        const [kind, node] = this.nodeFaultAt(index, choices);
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

  /** The message that a lie alters, or null if the index means amnesia or a twin. */
  private lieAt(index: number, choices: Choices): PendingEvent | null {
    return choices.fromLiars()[Math.floor(index / liesAbout)] ?? null;
  }

  private nodeFaultAt(index: number, choices: Choices): readonly [NodeFaultKind, number] {
    const place = index - choices.fromLiars().length * liesAbout;
    const node = this.byzantine[Math.floor(place / NODE_FAULTS.length)] as number;
    return [NODE_FAULTS[place % NODE_FAULTS.length] as NodeFaultKind, node];
  }

  /** How many of the kinds of requests are a `put`. They come first. */
  private get puts(): number {
    return this.hasPut ? (this.scope.putWeight ?? 1) : 0;
  }

  /** The number of kinds of requests. */
  private get kinds(): number {
    return this.puts + this.scope.requests.length;
  }

  /** Which leader a request goes to. Requests are listed by leader, then by kind. */
  private placeOf(index: number): number {
    return Math.floor(index / this.kinds);
  }

  private commandAt(index: number): RequestFault['command'] {
    const { requests, operations } = this.scope;
    const kind = index % this.kinds;
    const value = operations - (this.budgets[ChoiceClass.client] as number);
    const key = KEYS.charAt(value % this.keys);
    return requests[kind - this.puts] ?? { type: 'put', key, value };
  }

  private lookAtAll(world: World): void {
    this.isPartitioned = activePartitions(world).length > 0;
    this.up = [];
    this.down = [];
    this.byzantine = [];
    for (const { id, index, status } of world.nodes) {
      if (status === 'up' && world.isByzantine(index)) this.byzantine.push(index);
      const mayCrash = status === 'up' && !isNeededForRecovery(world, index);
      if (mayCrash && this.permits({ kind: 'crash', nodes: [id] })) this.up.push(index);
      else if (status === 'down' && leftOf(world, 'restarts') > 0) this.down.push(index);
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
    this.recovers[node] = seen?.recovering === true;
    if (leads === this.leads[node]) return;
    this.leads[node] = leads;
    this.leaders += leads ? 1 : -1;
  }

  private leaderAt(index: number): number {
    if (this.leaders === this.leads.length) return index;
    let rest = index;
    let node = this.leads.indexOf(true);
    while (rest-- > 0) node = this.leads.indexOf(true, node + 1);
    return node;
  }
}
