/** One replica, as the driver sees it: its requests, its process and what it has reported. */
import { disarm, EventKind, ModuleError } from '../../engine/index.ts';
import type { AnyMessage, PendingEvent, World } from '../../engine/index.ts';
import { arm, type AdapterState } from '../cluster/index.ts';
import type { ReplicaCall, ReplicaReport, ReplicaRequest } from '../node/index.ts';
import { unsentIn, type Entry } from './journal.ts';
import type { Test } from './test.ts';

/** The time after which a user tries again what has failed. */
export const RETRY_US = 1_000_000;
/** An edit that was due this long ago, while its replica was down or paused, is left out. */
const OVERDUE_US = 1_000_000;
const LONGEST_ERROR = 200;

export interface Task extends ReplicaRequest {
  /** The time of the world at which it is due. */
  readonly at: number;
}

type News = Omit<Entry, 'at' | 'event' | 'host' | 'session'>;

/** Its arrays are replaced and never changed, so forks share them. */
export class Replica {
  readonly host: string;
  session = 0;
  /** The result of its last `read`. Null while it is not open, or if that has thrown. */
  elements: readonly string[] | null = null;
  /** The calls that have begun in this session and have not ended, the oldest first. */
  pending: readonly Entry[] = [];
  /** The last call that has thrown, unless that function or `add` has succeeded since. */
  failure: Entry | null = null;
  lastPrinted = '';
  private readonly test: Test;
  private tasks: readonly Task[] = [];
  /** The requests that its process has received and not completed. */
  private unfinished = 0;
  private isArmed = false;
  /** Its last request to open or close was `open`, so a new process opens at once. */
  private shouldBeOpen = false;
  private incarnation = 0;
  private hasProcess = false;
  /** What it held last, even if a `read` has thrown since. */
  private held: readonly string[] = [];
  /** Returns of `saved` that a synchronous sync holds up, although the program has gone on. */
  private earlySaves: readonly Entry[] = [];
  private connections: readonly string[] = [];
  private lastConnection: { readonly at: number; readonly session: number } | null = null;

  constructor(test: Test, host: string) {
    this.test = test;
    this.host = host;
  }

  get isIdle(): boolean {
    return this.tasks.length === 0 && this.unfinished === 0;
  }

  get hasConnected(): boolean {
    return this.lastConnection !== null;
  }

  /** The start-up would start it like a test's client. It starts with its first request. */
  takeOver(world: World): void {
    const { timers } = world.own(this.nodeIn(world));
    disarm(timers, 'begin', '');
    disarm(timers, 'quiet', '');
  }

  /** Replaces the requests that it has not received yet. */
  assign(world: World, tasks: readonly Task[]): void {
    this.tasks = tasks;
    this.isArmed = false;
    disarm(world.own(this.nodeIn(world)).timers, 'request', '');
    this.armNext(world);
  }

  /** Call it after each event on its machine, and after each fault. It updates the journal. */
  follow(world: World, event: PendingEvent, journal: Entry[]): void {
    const node = world.own(this.nodeIn(world));
    const state = node.state as AdapterState | null;
    const note = (news: News): Entry => {
      const { host, session } = this;
      journal.push({ at: world.now, event: world.eventIndex, host, session, ...news });
      return journal.at(-1) as Entry;
    };
    if (event.kind === EventKind.timer && event.name === 'request') this.noteRequest();
    if (event.kind === EventKind.message) this.noteConnection(world, event, journal, note);
    for (const line of state?.replies?.splice(0) ?? []) {
      this.take(JSON.parse(line) as ReplicaReport, note);
    }
    const { ended = null } = state ?? {};
    const stack = ended?.error ?? '';
    if (this.test.source.hasBug(stack)) throw this.mistakeIn('open', stack, stack);
    const isNewMachine = node.incarnation !== this.incarnation;
    this.incarnation = node.incarnation;
    if (state === null || isNewMachine) {
      this.isArmed = false;
      for (const entry of this.earlySaves) journal.splice(journal.indexOf(entry), 1);
    }
    if (!state?.blocked.length) this.earlySaves = [];
    this.lastPrinted = state?.said.at(-1) ?? state?.lastLine ?? this.lastPrinted;
    if (this.hasProcess && (state === null || isNewMachine || ended !== null)) {
      this.loseProcess(world, ended !== null && ended.isDone !== true);
    }
    this.armNext(world);
  }

  fork(): Replica {
    return Object.assign(new Replica(this.test, this.host), this);
  }

  private noteRequest(): void {
    const [task, ...later] = this.tasks;
    this.tasks = later;
    this.isArmed = false;
    this.hasProcess = true;
    this.unfinished++;
    if (task?.type === 'open' || task?.type === 'close') this.shouldBeOpen = task.type === 'open';
  }

  private armNext(world: World): void {
    const node = this.nodeIn(world);
    if (this.isArmed || world.nodes[node]?.state === null) return;
    const isDue = ({ type, at }: Task): boolean => {
      if (type === 'open') return true;
      return (
        this.shouldBeOpen && (type === 'close' || type === 'saved' || at >= world.now - OVERDUE_US)
      );
    };
    const first = this.tasks.findIndex(isDue);
    this.tasks = first < 0 ? [] : this.tasks.slice(first);
    const [task] = this.tasks;
    if (task === undefined) return;
    const { at, ...request } = task;
    (world.own(node).state as AdapterState).input = JSON.stringify(request);
    arm(world, node, 'request', Math.max(0, at - world.now));
    this.isArmed = true;
  }

  private loseProcess(world: World, hasCrashed: boolean): void {
    this.endSession();
    this.hasProcess = false;
    this.unfinished = 0;
    if (!this.shouldBeOpen) return;
    const pauseUs = hasCrashed || this.failure?.call === 'open' ? RETRY_US : 0;
    this.assign(world, [{ at: world.now + pauseUs, type: 'open' }, ...this.tasks]);
  }

  private endSession(): void {
    this.session++;
    this.elements = null;
    this.held = [];
    this.pending = [];
  }

  private take(report: ReplicaReport, note: (news: News) => Entry): void {
    if (report.step === 'done') {
      this.unfinished--;
      return;
    }
    if (report.step === 'reads') return this.takeElements(report.elements, note);
    const { step, call, element } = report;
    if (step === 'mistake') throw this.mistakeIn(call, report.text, report.stack);
    const error = step === 'throws' && { error: this.errorText(call, report.text, report.stack) };
    const entry = note({ step, call, ...(element !== undefined && { element }), ...error });
    if (step === 'begins') {
      if (call === 'close') this.endSession();
      this.pending = [...this.pending, entry];
      return;
    }
    if (step === 'returns' && call === 'saved') this.earlySaves = [...this.earlySaves, entry];
    this.pending = this.pending.filter((one) => one.call !== call);
    if (step === 'throws' && call !== 'close') this.failure = entry;
    else if (call === 'add' || call === this.failure?.call) this.failure = null;
    if (call === 'read') this.elements = null;
  }

  private takeElements(elements: readonly string[], note: (news: News) => Entry): void {
    const counts = new Map<string, number>();
    for (const one of elements) counts.set(one, (counts.get(one) ?? 0) + 1);
    for (const one of this.held) counts.set(one, (counts.get(one) ?? 0) - 1);
    for (const [element, change] of counts) {
      if (change < 0) note({ step: 'loses', element });
      else if (change > 0)
        note({ step: this.held.includes(element) ? 'repeats' : 'gains', element });
    }
    this.elements = elements;
    this.held = elements;
    if (this.failure?.call === 'read') this.failure = null;
  }

  /** Notes a new connection that works, if it follows a fault or a `close` with an unsent edit. */
  private noteConnection(
    world: World,
    { payload }: PendingEvent,
    journal: readonly Entry[],
    note: (news: News) => Entry,
  ): void {
    const { stream } = payload as AnyMessage;
    if (stream === undefined || stream.reset || this.connections.includes(stream.key)) return;
    const last = this.lastConnection;
    this.connections = [...this.connections, stream.key];
    this.lastConnection = { at: world.now, session: this.session };
    if (last === null || (last.session === this.session && world.lastFaultAt <= last.at)) return;
    // An edit of a new session only waits for its first connection.
    const edit = unsentIn(journal, this.host, this.held);
    if (edit === undefined || edit.begins.session > last.session) return;
    note({ step: 'reconnects', element: edit.element });
  }

  /** An error with its place in the adapter. Throws if it is a bug of the adapter. */
  private errorText(call: ReplicaCall, text: string, stack: string): string {
    const { source } = this.test;
    // A library may clear its data while it loads a document.
    if (call !== 'read' && source.hasBug(stack)) throw this.mistakeIn(call, text, stack);
    return `${firstLineOf(text)} (${this.placeOf(call, stack)})`;
  }

  mistakeIn(call: ReplicaCall, why: string, stack = ''): ModuleError {
    return new ModuleError(this.placeOf(call, stack), `the adapter's ${call}`, firstLineOf(why));
  }

  placeOf(call: ReplicaCall, stack = ''): string {
    return this.test.source.placeOf(call === 'open' ? 'init' : call, stack);
  }

  private nodeIn(world: World): number {
    return world.nodeIds.indexOf(this.host);
  }
}

const firstLineOf = (text: string): string => text.split('\n')[0]?.slice(0, LONGEST_ERROR) ?? '';
