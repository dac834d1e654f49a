/** Checks the history that programs record with `operation`. */
import { ModuleError, runFact } from '../../sim/engine/index.ts';
import type { Finding, Invariant, Monitor, RunFact, World } from '../../sim/engine/index.ts';
import type { WorldView } from '../../sim/engine/index.ts';
import type { ReadHistory } from '../../sim/history/formats/index.ts';
import { dated, withEmptyReads, withMeanings } from '../../sim/history/index.ts';
import type { History, Operation } from '../../sim/history/index.ts';
import { item } from './arrays.ts';
import { anomalyAsRead, checkAsRead } from './as-read.ts';
import { describeOperation } from './explain.ts';
import { acceptsFailures, findingOfAnomaly } from './names/finding.ts';
import { isVoid, readOperations, showsValue } from './program-forms.ts';
import { BLIND_WRITES, lastFaultIn, NO_FAULT, readFacts } from './read-after-fault.ts';
import { type CheckOptions, type CheckResult, ONLY_VERDICT } from './result.ts';
import { undecidedFacts } from './undecided.ts';
import { writeFacts } from './written-value.ts';
import { check, ConsistencyError, questionOf, type TransactionModel } from './check.ts';
import { models } from './models/index.ts';
import { type Model, show } from './model.ts';

/** A record from a program. With an `input` it starts an operation, and with null it ends one. */
interface Note {
  readonly id: number;
  readonly input: unknown;
  readonly outcome: 'ok' | 'fail' | 'info';
  readonly output: unknown;
  readonly noData?: string;
  readonly isMissing?: true;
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
const ABOUT_NULL = ' A 404 reads as empty.';

class Recorded implements Monitor {
  judged = false;
  private readonly consistency: string;
  private operations: Operation[] = [];
  /** Whether a fork has the same list. */
  private isShared = false;
  private lastAt = 0;
  private facts: readonly RunFact[] = [];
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
    const isRefusal = type === 'transfer' && note.output === false;
    const answer = note.isMissing ? null : (note.output ?? undefined);
    const output = BLIND_WRITES.has(type) && !isRefusal ? null : answer;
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
    const { consistency } = this;
    try {
      const { read } = readAt(consistency, earlier) ?? {};
      return read !== undefined && checkAt(consistency, read, ONLY_VERDICT).verdict === 'invalid';
    } catch (error) {
      // The beginning of a history may not reveal its model yet.
      if (error instanceof ModuleError) return false;
      throw error;
    }
  }

  private judge(operations: History, withOthers: boolean): Finding | null {
    const { consistency } = this;
    const reading = readAt(consistency, operations);
    if (reading === null) return null;
    const { read, ifEmpty } = reading;
    const { history } = read;
    const result = checkAt(consistency, read);
    this.judged = result.verdict !== 'unknown' && history.some(({ outcome }) => outcome === 'ok');
    this.facts = [
      ...writeFacts(history),
      ...undecidedFacts(`programs/${consistency}`, result.exhausted),
    ];
    if (result.verdict !== 'invalid') {
      const isInDoubt =
        ifEmpty !== null && checkAt(consistency, ifEmpty, ONLY_VERDICT).verdict === 'invalid';
      if (isInDoubt) this.facts = [...this.facts, 'read-in-doubt'];
      // Reads that say nothing cannot show that a store keeps anything.
      if (ifEmpty !== null && !showsValue(operations)) this.judged = false;
      return null;
    }
    const model = modelOf(read);
    const question = questionOf(history, model, { consistency });
    const anomaly = anomalyAsRead(read, result, { ...question, finalReads: 'inferred' });
    const wasNull = (at: number): boolean =>
      item(operations, at).output === null && item(history, at).output !== null;
    const message = anomaly.message + (anomaly.positions.some(wasNull) ? ABOUT_NULL : '');
    return findingOfAnomaly(
      { ...anomaly, message },
      {
        history,
        witness: read.object ?? '',
        textOf: (one) => describeOperation(one, typeof model === 'string' ? undefined : model),
        withOthers,
      },
    );
  }

  tallied(): RunFact[] {
    const outcomes = this.operations.map(({ outcome }) => runFact('operation', OUTCOMES[outcome]));
    return [...outcomes, ...this.facts, ...readFacts(this.operations, this.judged, this.lastFault)];
  }

  fork(): Recorded {
    const copy = new Recorded(this.consistency);
    copy.judged = this.judged;
    copy.operations = this.operations;
    [this.isShared, copy.isShared] = [true, true];
    copy.facts = this.facts;
    copy.lastAt = this.lastAt;
    copy.lastFault = this.lastFault;
    copy.seen = this.seen;
    return copy;
  }
}

/** The levels at which a counter and a set can be checked. */
const LEVELS_OF_ADDS: readonly string[] = ['linearizable', 'sequential', 'eventual'];

/** Null if the operations do not reveal their model yet. */
function readAt(consistency: string, operations: History): Reading | null {
  const read = readOperations(operations, LEVELS_OF_ADDS.includes(consistency));
  if (read === null) return null;
  const meant = withMeanings(read.history, read.object);
  const empty = withEmptyReads(meant, read.object) ?? meant;
  const history = empty.map((one, at) => (isVoid(item(operations, at)) ? item(meant, at) : one));
  const isInDoubt = history.some((one, at) => one !== empty[at]);
  return { read: { ...read, history }, ifEmpty: isInDoubt ? { ...read, history: empty } : null };
}

/** Only a 404 is known to mean a missing value. Null may come from `.catch(() => null)`. */
interface Reading {
  /** Here such a read of a counter or a set says nothing. */
  readonly read: ReadHistory;
  /** Here it shows the empty object. Null if there is no such read. */
  readonly ifEmpty: ReadHistory | null;
}

function modelOf({ object }: ReadHistory): Model | TransactionModel {
  const isTransactions = object === 'list-append' || object === 'rw-register';
  return isTransactions ? object : (models[object ?? '']?.() as Model);
}

function checkAt(consistency: string, read: ReadHistory, options: CheckOptions = {}): CheckResult {
  const model = modelOf(read);
  const at = (level: string, wanted: CheckOptions): CheckResult =>
    checkAsRead(read, true, (part) => check(part, model, { ...wanted, consistency: level }));
  try {
    const result = at(consistency, options);
    if (consistency !== 'causal' || result.verdict !== 'invalid') return result;
    // For `check`, causal means causal convergence. In a scenario, causal memory is right too.
    const asMemory = at('causal-memory', ONLY_VERDICT);
    return asMemory.verdict === 'invalid' ? result : asMemory;
  } catch (error) {
    throw error instanceof ConsistencyError
      ? new ModuleError('programs', 'consistency', error)
      : error;
  }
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
