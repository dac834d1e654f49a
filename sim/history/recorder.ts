/** Records client operations in an immutable linked list, so that forks share their past. */
import { clientName, finish, hashPlain, mix } from '../engine/index.ts';
import type {
  Command,
  Completion,
  HistorySink,
  Plain,
  Request,
  WorldView,
} from '../engine/index.ts';
import type { History, Operation } from './operation.ts';

/** What clients of this simulator did and saw. */
export type ClientHistory = History<Command, Plain>;
type ClientOperation = { -readonly [Field in keyof Made]: Made[Field] };
type Made = Operation<Command, Plain>;

export type Confirmed = Pick<Request, 'client' | 'sequence' | 'command'>;

interface Note {
  readonly previous: Note | null;
  readonly client: number;
  readonly sequence: number;
  /** The command, or its completion. */
  readonly what: Command | Completion;
  readonly isEnd: boolean;
  readonly at: number;
  readonly event: number;
  /** The two cached lanes of the hash of the list up to here. */
  lanes: readonly [number, number] | null;
}

interface Scripted {
  readonly client: number;
  readonly sequence: number;
  readonly isOpen: boolean;
}

export class Recorder implements HistorySink {
  /** How many operations have ended. */
  answers = 0;
  private begun = 0;
  private confirmed = 0;
  private failed = 0;
  private last: Note | null = null;
  /** The scripted requests in the history, in their order. Forks share the list. */
  private scripted: readonly Scripted[] = [];

  invoked(client: number, sequence: number, command: Command, at: number, event: number): void {
    this.begun++;
    this.note(client, sequence, command, false, at, event);
  }

  completed(
    client: number,
    sequence: number,
    completion: Completion,
    at: number,
    event: number,
  ): void {
    this.answers++;
    if (completion.type === 'ok') this.confirmed++;
    if (completion.type === 'fail') this.failed++;
    this.note(client, sequence, completion, true, at, event);
  }

  invokedByScript(
    clients: number,
    { sequence, command }: Request,
    at: number,
    event: number,
  ): void {
    const client = clients + this.scripted.length;
    this.scripted = [...this.scripted, { client, sequence, isOpen: true }];
    this.invoked(client, sequence, command, at, event);
  }

  confirmedToScript(sequence: number, value: Plain, at: number, event: number): void {
    const open = this.scripted.find((one) => one.isOpen && one.sequence === sequence);
    if (open === undefined) return;
    this.scripted = this.scripted.map((one) => (one === open ? { ...one, isOpen: false } : one));
    this.completed(open.client, sequence, { type: 'ok', value }, at, event);
  }

  /** The operation that succeeded in this event, if that is the latest note. Otherwise null. */
  confirmedAt(event: number): Confirmed | null {
    const { last } = this;
    if (last?.event !== event || !last.isEnd || last.what.type !== 'ok') return null;
    let begun = last.previous;
    while (begun !== null && begun.client !== last.client) begun = begun.previous;
    return (
      begun && { client: clientName(last.client), sequence: last.sequence, command: begun.what }
    );
  }

  endedAt(event: number): { readonly client: number; readonly completion: Completion } | null {
    const { last } = this;
    if (last?.event !== event || !last.isEnd) return null;
    return { client: last.client, completion: last.what as Completion };
  }

  /** How many operations have each outcome. Open ones are `info`. */
  outcomes(): { ok: number; fail: number; info: number } {
    const { begun, confirmed: ok, failed: fail } = this;
    return { ok, fail, info: begun - ok - fail };
  }

  /** O(1): past notes are shared. */
  fork(): Recorder {
    return Object.assign(new Recorder(), this);
  }

  /** Hashes the operations and their order, but not their times. O(new notes). */
  hash(lane: number): number {
    const fresh: Note[] = [];
    let note = this.last;
    for (; note !== null && note.lanes === null; note = note.previous) fresh.push(note);
    let lanes = note?.lanes ?? ([0, 1] as const);
    for (const next of fresh.reverse()) {
      lanes = [mixNote(lanes[0], next, 0), mixNote(lanes[1], next, 1)];
      next.lanes = lanes;
    }
    return finish(lanes[lane] as number);
  }

  /**
   * The operations in order of invocation, with open ones as `info`. Times are virtual
   * microseconds, made strictly increasing so that events in the same instant keep their order.
   */
  history(): ClientHistory {
    const notes: Note[] = [];
    for (let note = this.last; note !== null; note = note.previous) notes.push(note);
    const operations: ClientOperation[] = [];
    const open = new Map<number, number>();
    for (const note of notes.reverse()) {
      const begun = open.get(note.client);
      if (!note.isEnd) {
        open.set(note.client, operations.length);
        operations.push(begin(note));
      } else if (begun !== undefined) {
        end(operations[begun] as ClientOperation, note);
      }
    }
    return operations;
  }

  private note(
    client: number,
    sequence: number,
    what: Command | Completion,
    isEnd: boolean,
    now: number,
    event: number,
  ): void {
    const previous = this.last;
    const at = previous === null ? now : Math.max(now, previous.at + 1);
    this.last = { previous, client, sequence, what, isEnd, at, event, lanes: null };
  }
}

export function recorderOf(world: WorldView): Recorder | null {
  const history = world.clientsConfig?.history;
  return history instanceof Recorder ? history : null;
}

/** The history of a world's clients. Empty if none was recorded. */
export function historyOf(world: WorldView): ClientHistory {
  return recorderOf(world)?.history() ?? [];
}

function begin({ client, what, at, event }: Note): ClientOperation {
  return {
    client: clientName(client),
    input: what,
    invokedAt: at,
    outcome: 'info',
    completedAt: null,
    invokeEvent: event,
  };
}

/** Completes what `begin` has made, in place. */
function end(operation: ClientOperation, { what, at, event }: Note): void {
  const completion = what as Completion;
  operation.outcome = completion.type;
  if (completion.type === 'ok') operation.output = completion.value;
  else operation.error = completion.error;
  // An `info` operation may take effect after its client has stopped waiting.
  if (completion.type !== 'info') operation.completedAt = at;
  operation.completeEvent = event;
}

function mixNote(hash: number, { client, sequence, what, isEnd }: Note, lane: number): number {
  return hashPlain(mix(mix(mix(hash, client), sequence), isEnd ? 1 : 0), what, lane);
}
