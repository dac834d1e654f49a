/** A tick: one input of a process, the moment at which it arrives, and the outputs it causes. */
import type { AnyMessage, DnsView, Effects, LogEvent, NodeId, Plain } from '../../engine/index.ts';
import type { ErrorPlan, Failpoint, FileEffects, SlowSync, Mark } from '../../engine/index.ts';
import type { Answer } from './answers.ts';
import { MOST_ORDERED_CALLS, type OrderedCall } from './call-order.ts';
import type { FileCalls } from './disk/file-calls.ts';
import type { Disk } from './disk/disk.ts';
import { StoredDisk } from './disk/stored.ts';
import type { FailedRequests } from './failed-requests.ts';
import type { PlannedCall, RemovableIds } from './harsh.ts';
import type { Note, Report } from './operations.ts';
import type { Datagram, End, HarshReport, Item, Segment, Uncaught, World } from './part.ts';

export interface Tick {
  readonly input: Input;
  readonly moment: Moment;
  readonly outputs: Outputs;
}

/** Everything that can happen to a program. */
export type Input =
  | {
      readonly kind: 'start' | 'wake' | 'synced' | 'hang up';
      /** At a start, how many keys the node's earlier processes have used in this microsecond. */
      readonly connections?: number;
    }
  | {
      readonly kind: 'part';
      readonly from: NodeId;
      readonly part: Segment;
      /** For a stand-in: which of the requests in it fail. */
      readonly errors?: ErrorPlan;
    }
  | { readonly kind: 'datagram'; readonly from: NodeId; readonly datagram: Datagram }
  | { readonly kind: 'stdin'; readonly text: string }
  | { readonly kind: 'health'; readonly url: string }
  /** On Linux, `name` is the path of a command that runs beside the program. */
  | { readonly kind: 'ask'; readonly name: string; readonly given: readonly Plain[] }
  | { readonly kind: 'signal'; readonly name: string };

/** The node's two clocks, and the faults of its disk and DNS, when an input arrives. */
export interface Moment {
  readonly wall: number;
  readonly steady: number;
  /** How far `steady` has drifted ahead of the true time. Default: 0. */
  readonly drift?: number | undefined;
  readonly diskError: 'ENOSPC' | 'EIO' | null;
  readonly dns: DnsView | null;
  readonly failpoints?: readonly Failpoint[] | undefined;
  readonly slowSyncs?: readonly SlowSync[] | undefined;
  /** The behaviour `slow_storage` is on, and applies now. */
  readonly isStorageSlow?: true;
  /** How many uncaught errors of this tick the process survives. Default: none. */
  readonly survives?: number;
}

const diskErrors = { full: 'ENOSPC', failing: 'EIO' } as const;

/** `setupMs` is the duration of the setup. The wall clock of a run continues from there. */
export function momentOf(
  effects: Effects<AnyMessage, string> & FileEffects & { drift?(): number },
  setupMs = 0,
  hasFailpoints = false,
): Moment {
  const wall = effects.now();
  const refusal = effects.diskRefusal?.() ?? null;
  const diskError = refusal === null ? null : diskErrors[refusal];
  return {
    wall: wall + setupMs,
    steady: effects.monotonic?.() ?? wall,
    drift: effects.drift?.(),
    diskError,
    dns: effects.dns?.() ?? null,
    failpoints: hasFailpoints ? effects.failpoints?.() : undefined,
    slowSyncs: effects.slowSyncs?.(),
  };
}

/** A chunk of a connection as the engine delivers it. */
interface PartMessage {
  readonly type: string;
  readonly stream: Omit<Segment, 'items' | 'got'>;
  readonly items: readonly Item[];
  readonly got: number;
  readonly givesUpMs?: number;
}

/** Names the event that delivers a chunk, after the protocol that the chunk speaks. */
export type NameOf = (segment: Segment) => string;

/** An action that is visible outside the program. The order of actions is preserved. */
export type Act =
  | { readonly kind: 'part'; readonly to: NodeId; readonly message: PartMessage }
  | { readonly kind: 'datagram'; readonly to: NodeId; readonly datagram: Datagram }
  | { readonly kind: 'stdout'; readonly text: string }
  | {
      readonly kind: 'disk';
      readonly synced: StoredDisk;
      readonly waiting: StoredDisk | null;
      readonly wait?: DiskWait;
    };

/** A synchronous call takes time, because of a fault. */
interface DiskWait {
  /** When it returns, on the steady clock. */
  readonly until: number;
  /** What the program has observed in this tick before the call. */
  readonly shown: Readonly<Record<string, Plain>> | null;
  /** It syncs nothing. */
  readonly isStall: boolean;
}

/** An HTTP request that a program has received. */
export interface Request {
  /** Unique within one process. */
  readonly id: number;
  /** `GET /orders?page=2` */
  readonly text: string;
  /** `[::1]:3000`: where it arrived. Only a simulated Node.js with several listeners sets it. */
  readonly address?: string | undefined;
  /** `dropped`: the program closed the connection or ended. A number is the status that it sent. */
  readonly outcome: number | 'open' | 'dropped';
}

export const NO_REQUESTS: readonly Request[] = Object.freeze([]);

/** What a program did in one tick. */
export class Outputs implements World {
  readonly acts: Act[] = [];
  /** Its calls on files and sockets, its prints and its observations, as it has made them. */
  readonly order: OrderedCall[] = [];
  readonly said: string[] = [];
  /** Its standard error, byte for byte. */
  stderr = '';
  /** The operations that it started or finished as a client. */
  readonly notes: Note[] = [];
  readonly reports: Report[] = [];
  /** Whether it listens on `ProcessOptions.readyPort`. */
  isListening = false;
  hasServer = false;
  requests: readonly Request[] = NO_REQUESTS;
  /** When each `fetch` of a test's client began that has no response yet, on the steady clock. */
  openFetches: readonly number[] | undefined;
  /** The calls that a test's client has begun. */
  calls: readonly PlannedCall[] | undefined;
  removable: RemovableIds | undefined;
  /** The names that it has looked up, and that the cluster does not have. */
  unknownHosts: readonly string[] | undefined;
  /** What the stand-in of a database has answered, in order. */
  answers: Answer[] | undefined;
  /** What the HTTP stand-in has received, as JSON. The node's archive keeps it for `finally`. */
  received?: string[];
  /** The stack of the first uncaught error that a handler of the process has received. */
  swallowed: string | undefined;
  /** Its errors without a handler, in order. They are not in `end`, which stored traces compare. */
  uncaught?: Uncaught[];
  /**
   * If it has ended in the handler of a fatal signal: how it would have ended without that handler.
   * Stored traces compare `end`, so that stays as the process has left it.
   */
  crash: End | undefined;
  /** If it has caught a fatal signal in this tick: how many lines of `said` came before. */
  saidBeforeSignal: number | undefined;
  /** How the command of an `ask` has ended, if it has in this tick. */
  commandEnd?: { readonly code: number; readonly lines: readonly string[] };
  readonly harsh: HarshReport[] = [];
  readonly logs: LogEvent[] = [];
  /** Those of a Linux process, except in a start that runs share. Only budgets read this. */
  systemCalls = 0;
  /** When its next timer is due; null if that has not changed. */
  wakeAt: number | null = null;
  end: End | null = null;
  shown: Readonly<Record<string, Plain>> | null = null;
  /** The digest of its disk after the tick. */
  diskDigest: number | null = null;
  fileCalls: FileCalls | undefined;
  failedRequests: FailedRequests | undefined;
  /** A fault of the disk has failed a call of a Linux process. */
  hasDiskError = false;
  /** The faults that have changed the results of its calls. The default place is its node. */
  hits?: (readonly [effect: Mark['effect'], place: string | undefined])[];
  /** A failpoint has stopped it in the middle of the tick. The fault's event follows. */
  haltedBy: 'kill' | 'crash' | null = null;
  /** Since it started, it has waited only for the disk or for its processor. */
  isStartHeld = false;
  /** If the tick never ends, the message that locates the loop. */
  endless: string | null = null;
  /** The first unsupported call that the program made, in this tick or before. */
  refused: string | null = null;
  /** The first hook into Node's loader that was not called, in this tick or before. */
  ignoredHook: string | undefined;
  /** The system calls that the model of Linux lacks and has failed, in this tick or before. */
  refusedCalls: readonly string[] | undefined;

  private readonly nameOf: NameOf;

  constructor(nameOf: NameOf) {
    this.nameOf = nameOf;
  }
  noteCall(call: OrderedCall): void {
    if (this.order.length < MOST_ORDERED_CALLS) this.order.push(call);
  }
  send(to: NodeId, segment: Segment): void {
    const { key, up, reset, items, got, givesUpMs } = segment;
    const stream = reset === true ? { key, up, reset } : { key, up };
    const type = this.nameOf(segment);
    const message = { type, stream, items, got, ...(givesUpMs !== undefined && { givesUpMs }) };
    this.acts.push({ kind: 'part', to, message });
    this.noteCall({ kind: 'segment', key });
  }
  sendDatagram(to: NodeId, datagram: Datagram): void {
    this.acts.push({ kind: 'datagram', to, datagram });
    this.noteCall({ kind: 'datagram' });
  }
  persist(afterSync: Disk, beforeSync: Disk | null, until?: number): void {
    const [synced, waiting] = [new StoredDisk(afterSync), beforeSync && new StoredDisk(beforeSync)];
    const wait = until !== undefined && { wait: { until, shown: this.shown, isStall: false } };
    this.acts.push({ kind: 'disk', synced, waiting, ...wait });
  }
  stall(disk: Disk, until: number): void {
    const stored = new StoredDisk(disk);
    const wait = { until, shown: this.shown, isStall: true };
    this.acts.push({ kind: 'disk', synced: stored, waiting: stored, wait });
  }
  wake(at: number): void {
    this.wakeAt = at;
  }
  print(stream: string, text: string, end = '\n'): void {
    if (stream === 'stderr') this.stderr += text + end;
    this.said.push(text);
    this.noteCall({ kind: 'print', text });
  }
  pipe(text: string): void {
    this.acts.push({ kind: 'stdout', text });
    this.noteCall({ kind: 'stdout', text });
  }
  ended(end: End): void {
    this.end = end;
  }
  observe(view: Readonly<Record<string, Plain>>): void {
    this.shown = view;
    this.noteCall({ kind: 'observe' });
  }
  note(note: Note): void {
    this.notes.push(note);
  }
  report(report: Report): void {
    this.reports.push(report);
  }
  lacksHost(hostname: string): void {
    this.unknownHosts = [...(this.unknownHosts ?? []), hostname];
  }
  noteHit(effect: Mark['effect'], place?: string): void {
    (this.hits ??= []).push([effect, place]);
  }
  noteAnswer(answer: Answer): void {
    (this.answers ??= []).push(answer);
  }
  noteReceived(json: string): void {
    (this.received ??= []).push(json);
  }
  swallow(stack: string): void {
    this.swallowed ??= stack;
  }
  noteUncaught(uncaught: Uncaught): void {
    (this.uncaught ??= []).push(uncaught);
  }
  reportHarsh(report: HarshReport): void {
    this.harsh.push(report);
    this.noteCall({ kind: 'harsh', text: report.text });
  }
  log(event: LogEvent): void {
    this.logs.push(event);
  }
}
