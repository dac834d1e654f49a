/**
 * The effects of handlers. Each world has one object, which is bound to a node before each call.
 */
import { ensure } from '../simulator-bug.ts';
import { goesOnAfter } from '../check-invariants.ts';
import type { Finding } from '../monitor.ts';
import { clone, pick } from '../clone.ts';
import { acrossBorder, sentCopiesFor, type SentCopies } from '../copies.ts';
import { copierOf, type Copier } from './copier.ts';
import type { Disk, WithPageCache } from './disk.ts';
import { EventKind, LONGEST_US, type Answer, type PendingEvent } from '../event.ts';
import { noteHit, type Mark } from '../hits.ts';
import type { DnsView } from '../network/kernel.ts';
import { keysUnderWay } from '../network/streams.ts';
import type { ErrorHit, ErrorPlan } from '../network/error-replies.ts';
import type { Failpoint, FileCallLog, SlowSync } from './failpoints.ts';
import { kill } from './lifecycle.ts';
import { disarm, type NodeRuntime } from './node.ts';
import type { WriteNote } from '../notes.ts';
import type {
  AnyMessage,
  DiskRefusal,
  Effects,
  LogEvent,
  NodeId,
  Plain,
  Request,
  RequestId,
  Response,
  Signature,
  WriteToken,
} from '../protocol.ts';
import { isValid, signAs } from './signatures.ts';
import { isWork, LONGEST_WORK_US } from './background.ts';
import type { World } from '../world-interface.ts';
import { EndlessError } from '../steps.ts';
import { programWorkOf } from '../work.ts';
import type { RunFact } from '../run-facts/tally.ts';

export class NodeActions implements Effects<AnyMessage, string> {
  private readonly world: World;
  private node!: NodeRuntime; // `of` binds it before every call.
  /** Writes that were durable immediately and still need their `onPersisted` call. */
  private written: WriteToken[] = [];
  /** Whether the process has called `exit` during the current event. */
  private exits = false;
  /** The fields of writes made during start(). Filled in once start() has returned the state. */
  private first: object = {};
  private copier: Copier | null = null;
  /** Null if nodes share their messages. */
  private readonly sent: SentCopies | null;
  nextPartInMs = Infinity;

  constructor(world: World) {
    this.world = world;
    this.sent = sentCopiesFor(world.config);
  }

  get self(): NodeId {
    return this.node.id;
  }

  get nodes(): readonly NodeId[] {
    return this.world.nodeIds;
  }

  addWork(work: number): void {
    this.world.counters.programWork = programWorkOf(this.world) + work;
  }

  archive(texts: readonly string[]): void {
    this.node.archive = { texts, before: this.node.archive };
  }

  /** Binds the effects to a node. */
  of(node: NodeRuntime): this {
    this.node = node;
    this.exits = false;
    this.sent?.beginStep();
    return this;
  }

  /** Starts the protocol at a node from what its disk holds. */
  start(node: NodeRuntime): void {
    const { protocol, config } = this.world;
    const options = acrossBorder(config, this.world.options);
    const first = (this.first = {});
    node.state = protocol.start(clone(node.disk.content), options, this.of(node));
    Object.assign(first, pick(node.state, protocol.durable));
    this.settle();
  }

  /** Kills the process. Its machine completes the pending writes and runs `onKill`. */
  kill(node: NodeRuntime): void {
    node.disk.writeBack();
    this.world.protocol.onKill?.(node.state as object, this.of(node));
    // Data in the machine's cache was accepted before the disk began to refuse writes.
    node.disk.writeBack(false);
    this.written = [];
    this.exits = false;
  }

  /** Lets a protocol with a page cache of its own decide what a crash leaves. */
  losePower(node: NodeRuntime): void {
    const protocol = this.world.protocol as WithPageCache;
    if (protocol.onPowerLoss === undefined) return;
    const { disk, state } = node;
    const { durable, believed, faults, syncedAtStart } = disk;
    const loss = { durable, isLying: believed !== null, isTorn: faults.tornWrite, syncedAtStart };
    disk.durable = protocol.onPowerLoss(state as object, loss, this.of(node));
    faults.tornWrite = false;
    disk.syncedAtStart = undefined;
  }

  /** Sends SIGTERM. Returns false if the protocol has no `onStop`. */
  stop(node: NodeRuntime): boolean {
    const { protocol } = this.world;
    if (protocol.onStop === undefined) return false;
    node.hashes = null;
    protocol.onStop(node.state as object, this.of(node));
    this.settle();
    return true;
  }

  now(): number {
    const reading = this.node.clock.read(this.world.now);
    if (reading !== this.world.now) this.noteHit('wrong-time');
    this.noteRate();
    return reading / 1000;
  }

  monotonic(): number {
    this.noteRate();
    return this.node.clock.readMonotonic(this.world.now) / 1000;
  }

  drift(): number {
    const { now } = this.world;
    return (this.node.clock.readMonotonic(now) - now) / 1000;
  }

  get version(): number {
    return this.node.version;
  }

  get runSeed(): string {
    return this.world.config.seed;
  }

  get isStarting(): boolean {
    return this.world.isStarting;
  }

  get isWithinDuration(): boolean {
    const { isStarting, now, readyAt, config } = this.world;
    return !isStarting && now < readyAt + (config.lastsUs ?? Infinity);
  }

  get incarnation(): number {
    return this.node.incarnation;
  }

  /** False once the scenario itself may have taken bytes out of a stream, or repeated some. */
  get hasIntactStreams(): boolean {
    return this.world.adversary === null && !this.world.network.hasDamagedStream;
  }

  keysUnderWay(): readonly string[] {
    return keysUnderWay(this.world, this.node.index);
  }

  exit(): void {
    this.exits = true;
  }

  exitAndRestart(afterUs: number): void {
    this.exit();
    this.world.scheduleFault(this.world.now + afterUs, { kind: 'restart', nodes: [this.self] });
  }

  beginWork(name: string, key: string): void {
    const { schedule, now, eventIndex } = this.world;
    const at = now + 1 + this.choose(LONGEST_WORK_US);
    schedule.add(EventKind.disk, at, this.node.index, -1, null, name, key, eventIndex);
  }

  noteExit(exit: unknown): void {
    const { eventIndex: event, struck, exits: before = null } = this.world;
    this.world.exits = { node: this.node.index, event, exit, struck, before };
  }

  noteFact(fact: RunFact): void {
    this.world.noted = { fact, before: this.world.noted ?? null };
  }

  mayGoOnAfter(invariant: string): boolean {
    const { known } = this.world.config;
    return known?.some((entry) => entry.invariant === invariant && entry.continue) === true;
  }

  goesOnAfter(invariant: string, finding: Finding): boolean {
    return goesOnAfter(this.world, invariant, finding);
  }

  diskRefusal(): DiskRefusal | null {
    return this.node.disk.refusal;
  }

  noteHit(effect: Mark['effect'], place: string = this.node.id): void {
    noteHit(this.world, effect, place);
  }

  failpoints(): readonly Failpoint[] | undefined {
    const { failpoints } = this.node.disk;
    if (failpoints.length === 0) return undefined;
    const waiting = failpoints.filter((one) => one.point.left > 0 && one.untilUs >= this.world.now);
    return waiting.length === 0 ? undefined : waiting.map(({ point }) => point);
  }

  slowSyncs(): readonly SlowSync[] | undefined {
    const { slowdowns } = this.node.disk;
    if (slowdowns.length === 0) return undefined;
    const { now, config } = this.world;
    return slowdowns.map(({ byUs, untilUs }) => ({
      takesMs: (byUs + config.disk.syncUs) / 1000,
      latestEnd: this.monotonic() + (untilUs - now + config.disk.syncUs) / 1000,
    }));
  }

  madeFileCalls(calls: FileCallLog['calls'], counted: readonly Failpoint[] = []): void {
    const [{ world }, { disk }] = [this, this.node];
    disk.fileCalls = { at: world.now, calls, before: disk.fileCalls };
    disk.failpoints = disk.failpoints.map((armed) => {
      const point = counted.find(({ id }) => id === armed.point.id);
      if (point?.hit !== undefined) {
        // The process has run ahead of its syncs. One is in flight, and the next covers the rest.
        const waitUs = disk.blocked ? 2 * (world.config.disk.syncUs + disk.faults.slowUs) + 1 : 0;
        const strike = { ...armed.strike, hit: point.hit };
        const stallUs = point.effect === 'stall' ? 1000 * point.stallMs : 0;
        world.scheduleFault(Math.max(world.now + waitUs, disk.lastDueAt - stallUs + 1), strike);
        // The process has seen the error already, so the run may end before that event.
        if (point.effect === 'fail') this.log({ event: 'machine', context: { failed: strike } });
      }
      return point === undefined ? armed : { ...armed, point };
    });
  }

  errorPlan(): ErrorPlan | null {
    return this.world.network.errorsAt(this.self)?.planAt(this.self) ?? null;
  }

  followedErrorPlan(requests: number, hits: readonly ErrorHit[]): void {
    const { world, self } = this;
    const faults = world.network.errorsAt(self)?.advance(self, requests, hits) ?? [];
    for (const fault of faults) world.scheduleFault(world.now, fault);
  }

  dns(): DnsView | null {
    return this.world.network.dnsAt(this.node.id);
  }

  send(to: NodeId, message: AnyMessage): void {
    const index = this.world.actorIndex.get(to);
    if (index === undefined) {
      throw new Error(`there is no node ${to}; the nodes are n1 to n${this.nodes.length}`);
    }
    this.node.sentAt = this.world.eventIndex;
    const copy = this.sent?.of(message) ?? message;
    this.emit(EventKind.message, index, copy);
  }

  respond(request: RequestId, given: Response): void {
    const response = acrossBorder(this.world.config, given);
    const index = this.world.actorIndex.get(request.client);
    const answer: Answer = { sequence: request.sequence, response };
    if (index !== undefined) this.emit(EventKind.response, index, answer);
    else if (request.client === 'script') this.answerScript(request, answer);
  }

  /** No client waits for it, so only monitors and observers get it. */
  private answerScript({ command }: Partial<Request>, answer: Answer): void {
    const { node, world } = this;
    const { eventIndex: event } = world;
    const earlier = node.scriptAnswers?.filter((one) => one.event === event) ?? [];
    node.scriptAnswers = [
      ...earlier,
      { sequence: answer.sequence, response: answer.response, event, command },
    ];
    world.observer?.onScriptAnswer?.(node.index, answer);
    const { sequence, response } = answer;
    // A client would get the answer only after the write, and a crash could come first.
    if (response.type !== 'ok' || node.waitsForDisk) return;
    world.clientsConfig?.history?.confirmedToScript?.(sequence, response.value, world.now, event);
  }

  setTimer(timer: string, atLeastMs: number, atMostMs: number, key = ''): void {
    const { world, node } = this;
    const least = Math.round(atLeastMs * 1000);
    const range = Math.round(atMostMs * 1000) - least;
    // The negation also rejects NaN, which a missing option produces.
    if (!(range >= 0 && least + range <= LONGEST_US)) {
      // A correct protocol gets here too, when it derives its timeouts from a huge latency.
      if (range >= 0 && least + range < Infinity) {
        throw new EndlessError(
          `timer ${timer}: expected at most 2 hours, the limit of the simulator; found ` +
            `${(least + range) / 1000} ms: lower the timeout, or the latency that determines it`,
        );
      }
      const found = `${atLeastMs} to ${atMostMs} ms`;
      throw new Error(`timer ${timer}: expected at most 2 hours, minimum first; found ${found}`);
    }
    const local = range === 0 ? least : least + this.choose(range + 1);
    this.noteRate();
    const deadline = world.now + node.clock.duration(local);
    const { schedule, eventIndex } = world;
    const { timers, index } = node;
    schedule.arm(EventKind.timer, timers, index, timer, key, deadline, eventIndex, least + range);
  }

  cancelTimer(timer: string, key = ''): void {
    disarm(this.node.timers, timer, key);
  }

  persist(options?: { readonly barrier: boolean }): WriteToken {
    return this.write(options?.barrier ?? true);
  }

  persistFor(ms: number): WriteToken {
    return this.write(true, this.world.now + this.node.clock.duration(Math.ceil(ms * 1000)));
  }

  private write(barrier: boolean, dueAt?: number): WriteToken {
    const { world, node } = this;
    const disk = node.disk;
    const token = disk.nextToken++;
    node.wroteAt = world.eventIndex;
    const { state } = node;
    this.copier ??= copierOf(world.protocol.durable);
    const fields = state === null ? this.first : this.copier(state, disk.durable);
    if (syncTime(world, disk) === 0 && disk.writes.length === 0 && dueAt === undefined) {
      disk.settle(fields);
      if (world.protocol.onPersisted !== undefined) this.written.push(token);
      return token;
    }
    const write = { token, fields, barrier, outbox: null };
    disk.write(dueAt === undefined ? write : { ...write, dueAt });
    startSync(world, node);
    return token;
  }

  choose(bound: number): number {
    const { world } = this;
    return world.draws.draw(world.draws.streams.actor(this.node.index), world.now, bound);
  }

  sign(payload: Plain): Signature {
    const signature = signAs(this.world, this.self, payload);
    this.world.adversary?.signed(signature, payload);
    return signature;
  }

  verify(signature: Signature, payload: Plain): boolean {
    return isValid(this.world, signature, payload, true);
  }

  log(event: LogEvent): void {
    this.world.log(this.node.index, event);
  }

  get note(): WriteNote | undefined {
    const { observer, shows } = this.world;
    const isHeard = observer?.onNote !== undefined || shows?.needsNotes === true;
    return isHeard ? this.writeNote.bind(this) : undefined;
  }

  showTick(tick: object): void {
    this.world.observer?.onTick?.(this.node.index, tick);
  }

  /** Ends an event: reports writes that were durable immediately, then handles `exit`. */
  settle(): void {
    const { protocol } = this.world;
    while (this.written.length > 0) {
      const tokens = this.written;
      this.written = [];
      for (const token of tokens) protocol.onPersisted?.(this.node.state as object, token, this);
    }
    if (!this.exits) return;
    this.exits = false;
    kill(this.world, this.node.index);
  }

  /**
   * Completes a sync: its writes become durable and their waiting messages are sent. Returns the
   * result of the last handler.
   */
  synced(): unknown {
    const { world, node } = this;
    const disk = node.disk;
    const done = disk.takeSynced();
    const last = done[done.length - 1];
    ensure(last !== undefined, 'a sync covers at least one write');
    disk.settle(last.fields);
    for (const { outbox } of done) {
      if (outbox === null) continue;
      for (const { kind, to, payload } of outbox) world.transmit(kind, node.index, to, payload);
    }
    startSync(world, node);
    const { protocol } = world;
    let returned: unknown;
    for (const { token } of done) {
      returned = protocol.onPersisted?.(node.state as object, token, this);
    }
    return returned;
  }

  private noteRate(): void {
    if (this.node.clock.driftPpm !== 0) this.noteHit('wrong-rate');
  }

  private writeNote(kind: unknown, text: unknown): void {
    if (typeof kind !== 'string' || typeof text !== 'string') {
      const found = `${typeof kind} and ${typeof text}`;
      throw new Error(`note: expected a kind and a text, both strings; found ${found}`);
    }
    const { world, node } = this;
    world.observer?.onNote?.(node.index, { kind, text });
    if (!world.isByzantine(node.index)) world.shows?.onNote(kind);
  }

  private emit(kind: 0 | 2, to: number, payload: AnyMessage | Answer): void {
    const { world, node } = this;
    if (node.disk.blocked) node.disk.hold({ kind, to, payload });
    else world.transmit(kind, node.index, to, payload);
  }
}

/** Begins the next sync when one is needed and possible. */
export function startSync(world: World, node: NodeRuntime): void {
  const { disk } = node;
  if (disk.syncing > 0 || disk.writes.length === 0) return;
  if (isStalled(world, disk)) return noteHit(world, disk.refusal as DiskRefusal, node.id);
  if (disk.faults.slowUs > 0) noteHit(world, 'slow', node.id);
  const last = world.config.disk.syncsSingly ? disk.writes.findIndex((one) => one.barrier) : -1;
  disk.syncing = last < 0 ? disk.writes.length : last + 1;
  let at = world.now + Math.max(1, syncTime(world, disk));
  // A write with its own time has a sync to itself, and earlier ones do not hold it up.
  const timed = disk.writes.findIndex(({ dueAt }) => dueAt !== undefined);
  if (timed >= 0) {
    const dueAt = Math.max(world.now + 1, disk.writes[timed]?.dueAt ?? 0);
    disk.syncing = Math.max(1, timed);
    at = timed === 0 ? dueAt : Math.min(at, dueAt);
  }
  world.schedule.add(EventKind.disk, at, node.index, -1, null, '', '', world.eventIndex);
}

/** The disk has become faster, so its sync in progress ends no later than one that began now. */
export function hastenSync(world: World, { disk, index }: NodeRuntime): void {
  if (disk.writes[0]?.dueAt !== undefined) return;
  const { schedule, now, config } = world;
  const at = now + Math.max(1, config.disk.syncUs + disk.faults.slowUs);
  const late: PendingEvent[] = [];
  schedule.each((event) => {
    const isSync = event.kind === EventKind.disk && event.actor === index && !isWork(event);
    if (isSync && event.at > at) late.push(event);
  });
  for (const event of late) {
    schedule.remove(event);
    schedule.add(EventKind.disk, at, index, -1, null, '', '', event.cause);
  }
}

/** A page cache has refused what did not fit, so a full disk can sync the rest. */
function isStalled({ protocol }: World, { refusal }: Disk): boolean {
  return refusal === 'full'
    ? (protocol as WithPageCache).onPowerLoss === undefined
    : refusal !== null;
}

function syncTime(world: World, disk: Disk): number {
  if (isStalled(world, disk)) return Infinity;
  return world.config.disk.syncUs + disk.faults.slowUs;
}
