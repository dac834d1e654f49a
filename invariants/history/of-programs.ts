/** Checks the history that programs record with `operation`. */
import { ModuleError, runFact } from '../../sim/engine/index.ts';
import type { Finding, Invariant, Monitor, RunFact, World } from '../../sim/engine/index.ts';
import type { WorldView } from '../../sim/engine/index.ts';
import { readJsonLines, writeJsonLines } from '../../sim/history/formats/index.ts';
import { dated, type History, type Operation } from '../../sim/history/index.ts';
import { anomalyAsRead, checkAsRead } from './as-read.ts';
import { describeOperation } from './explain.ts';
import { acceptsFailures, findingOfAnomaly } from './names/finding.ts';
import { BLIND_WRITES, lastFaultIn, NO_FAULT, readFacts } from './read-after-fault.ts';
import type { CheckResult } from './result.ts';
import { undecidedFacts } from './undecided.ts';
import { writeFacts } from './written-value.ts';
import { check, ConsistencyError, questionOf } from './check.ts';
import { models } from './models/index.ts';
import { type Model, show } from './model.ts';

/** A record from a program. With an `input` it starts an operation, and with null it ends one. */
interface Note {
  readonly id: number;
  readonly input: unknown;
  readonly outcome: 'ok' | 'fail' | 'info';
  readonly output: unknown;
  readonly noData?: string;
}
interface State {
  readonly operations?: { readonly version: number; since(count: number): readonly Note[] };
}

/** An operation's index in the history, and which of its node's clients it belongs to. */
interface Open {
  readonly index: number;
  readonly lane: number;
}

const OUTCOMES = { ok: 'ok', fail: 'failed', info: 'unknown' } as const;

class Recorded implements Monitor {
  judged = false;
  private readonly consistency: string;
  private operations: Operation[] = [];
  /** Whether a fork has the same list. */
  private isShared = false;
  private lastAt = 0;
  private writeFacts: readonly RunFact[] = [];
  private exhausted: string | undefined;
  private lastFault = NO_FAULT;
  /** By node: its incarnation, its number of records, and its open operations. */
  private seen: readonly {
    readonly incarnation: number;
    readonly count: number;
    readonly open: ReadonlyMap<number, Open>;
  }[] = [];

  constructor(consistency: string) {
    this.consistency = consistency;
  }

  afterEvent(world: World, node: number): null {
    this.lastFault = lastFaultIn(world, this.lastFault);
    const one = world.nodes[node];
    const notes = (one?.state as State | null)?.operations;
    if (one === undefined || notes === undefined) return null;
    const known = this.seen[node];
    const isSame = known?.incarnation === one.incarnation;
    const count = isSame ? known.count : 0;
    if (notes.version === count) return null;
    const open = new Map(isSame ? known.open : []);
    if (this.isShared) this.operations = [...this.operations];
    this.isShared = false;
    const name = one.incarnation === 0 ? one.id : `${one.id} (incarnation ${one.incarnation + 1})`;
    for (const note of notes.since(count)) this.take(world, name, note, open);
    const seen = [...this.seen];
    seen[node] = { incarnation: one.incarnation, count: notes.version, open };
    this.seen = seen;
    return null;
  }

  /** A client has one open operation at a time, so concurrent ones get separate clients. */
  private take(world: WorldView, name: string, note: Note, open: Map<number, Open>): void {
    const { operations } = this;
    // Notes of one instant keep their order.
    const at = Math.max(world.now, this.lastAt + 1);
    this.lastAt = at;
    if (note.input !== null) {
      const taken = new Set([...open.values()].map(({ lane }) => lane));
      let lane = 1;
      while (taken.has(lane)) lane++;
      open.set(note.id, { index: operations.length, lane });
      operations.push({
        client: lane === 1 ? name : `${name}/${lane}`,
        input: note.input,
        invokedAt: at,
        outcome: 'info',
        completedAt: null,
        invokeEvent: world.eventIndex,
      });
      return;
    }
    const begun = open.get(note.id);
    const before = operations[begun?.index ?? -1];
    if (begun === undefined || before === undefined) return;
    if (note.outcome === 'info') return;
    open.delete(note.id);
    const end = { completedAt: at, completeEvent: world.eventIndex };
    const { type } = before.input as { readonly type: string };
    if (note.noData !== undefined && !BLIND_WRITES.has(type) && type !== 'acquire') {
      throw new ModuleError(name, `operation(${show(before.input)})`, note.noData);
    }
    const output = BLIND_WRITES.has(type) ? null : note.output;
    operations[begun.index] =
      note.outcome === 'ok'
        ? { ...before, ...end, outcome: 'ok', output }
        : { ...before, ...end, outcome: 'fail', error: String(note.output) };
  }

  atStop(world: WorldView): Finding | null {
    const finding = this.judge(this.operations, acceptsFailures(world));
    return finding && dated(finding, this.operations, world, (earlier) => this.isInvalid(earlier));
  }

  private isInvalid(earlier: History): boolean {
    try {
      return new Recorded(this.consistency).judge(earlier) !== null;
    } catch (error) {
      // The beginning of a history may not reveal its model yet.
      if (error instanceof ModuleError) return false;
      throw error;
    }
  }

  private judge(operations: History, withOthers = false): Finding | null {
    const history = normalized(asWritten(operations));
    if (isTooEarly(history)) return null;
    const read = readJsonLines(writeJsonLines(history));
    const [problem] = read.problems;
    if (problem !== undefined) {
      const { client = 'programs', input } = history[problem.line - 1] ?? {};
      const unknown = 'expected a type such as read, write, cas, add, enqueue, acquire or txn';
      const why = read.model === null ? unknown : problem.message;
      throw new ModuleError(client, `operation(${show(input)})`, why);
    }
    const object = read.object ?? '';
    const isTransactions = object === 'list-append' || object === 'rw-register';
    const model = isTransactions ? object : (models[object]?.() as Model);
    const { consistency } = this;
    let result: CheckResult;
    try {
      const at = (level: string): CheckResult =>
        checkAsRead(read, true, (part) => check(part, model, { consistency: level }));
      result = at(consistency);
      // For `check`, causal means causal convergence. In a scenario, causal memory is right too.
      const asMemory =
        consistency === 'causal' && result.verdict === 'invalid' && at('causal-memory');
      if (asMemory && asMemory.verdict !== 'invalid') result = asMemory;
    } catch (error) {
      throw error instanceof ConsistencyError
        ? new ModuleError('programs', 'consistency', error)
        : error;
    }
    this.judged = result.verdict !== 'unknown' && history.some(({ outcome }) => outcome === 'ok');
    this.exhausted = result.exhausted;
    this.writeFacts = writeFacts(read.history);
    if (result.verdict !== 'invalid') return null;
    const question = questionOf(read.history, model, { consistency });
    return findingOfAnomaly(anomalyAsRead(read, result, { ...question, finalReads: 'inferred' }), {
      history,
      witness: object,
      textOf: (one) => describeOperation(one, isTransactions ? undefined : (model as Model)),
      withOthers,
    });
  }

  tallied(): RunFact[] {
    const outcomes = this.operations.map(({ outcome }) => runFact('operation', OUTCOMES[outcome]));
    return [
      ...outcomes,
      ...this.writeFacts,
      ...undecidedFacts(`programs/${this.consistency}`, this.exhausted),
      ...readFacts(this.operations, this.judged, this.lastFault),
    ];
  }

  fork(): Recorded {
    const copy = new Recorded(this.consistency);
    copy.judged = this.judged;
    copy.operations = this.operations;
    [this.isShared, copy.isShared] = [true, true];
    copy.writeFacts = this.writeFacts;
    copy.exhausted = this.exhausted;
    copy.lastAt = this.lastAt;
    copy.lastFault = this.lastFault;
    copy.seen = this.seen;
    return copy;
  }
}

const typeOf = ({ input }: Operation): string => (input as { readonly type: string }).type;

/** Whether the history is too short to reveal its model: only reads, or only unread adds. */
function isTooEarly(history: History): boolean {
  const isRead = (one: Operation): boolean => typeOf(one) === 'read';
  const isUnread = (one: Operation): boolean => isRead(one) && (one.output ?? null) === null;
  return history.every(isRead) || history.every((one) => typeOf(one) === 'add' || isUnread(one));
}

/** HTTP and Redis do not distinguish 7 from '7', so a result is matched to the written form. */
function asWritten(history: History): History {
  const textOf = (value: unknown) => (typeof value === 'string' ? value : JSON.stringify(value));
  const values = history.flatMap((one) => {
    const { value, to } = one.input as { readonly value?: unknown; readonly to?: unknown };
    return ['write', 'put', 'cas', 'enqueue'].includes(typeOf(one)) ? [value ?? to] : [];
  });
  const exact = new Set(values.map((value) => JSON.stringify(value)));
  const byText = new Map(values.map((value) => [textOf(value), value]));
  return history.map((one) => {
    const { output = null } = one;
    if (output === null || typeOf(one) === 'cas' || exact.has(JSON.stringify(output))) return one;
    return { ...one, output: byText.get(textOf(output)) ?? output };
  });
}

/** Normalizes the forms that programs use: get and put, `add` with a value, a boolean swap. */
function normalized(history: History): History {
  const isText = history.some((one) => typeOf(one) === 'append');
  const isRead = (one: Operation): boolean => typeOf(one) === 'read' || typeOf(one) === 'get';
  const isCounter = history.some((one) => isRead(one) && typeof one.output === 'number');
  return history.map((one) => {
    const { type, value, ...rest } = one.input as {
      readonly type: string;
      readonly value?: unknown;
    };
    if (type === 'get' && isText) return one.output === null ? { ...one, output: '' } : one;
    if (type === 'get') return { ...one, input: { ...rest, type: 'read' } };
    if (type === 'put' && !isText) return { ...one, input: { ...rest, type: 'write', value } };
    if (type === 'add' && isCounter) return { ...one, input: { type, by: value, ...rest } };
    const isSwap = type === 'cas' && typeof one.output === 'boolean';
    return isSwap ? { ...one, output: { swapped: one.output } } : one;
  });
}

/** The invariant that the programs' history satisfies this consistency level. */
export function recordedHistory(consistency: string): Invariant {
  return {
    id: `programs/${consistency}`,
    title: `the history that programs record is ${consistency}`,
    source: 'the operations that programs record',
    canContinue: true,
    create: () => new Recorded(consistency),
  };
}
