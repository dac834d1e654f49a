/** Names the wrong reads of registers. docs/histories.md explains the names. */
import type { Value } from '../../../sim/history/index.ts';
import { type Model, show, valueKey } from '../model.ts';
import { APPLIED_TWICE, DIRTY_READ, FUTURE_READ, INVENTED_VALUE } from './anomaly.ts';
import { LOST_UPDATE, LOST_WRITE, STALE_READ, named } from './anomaly.ts';
import type { Anomaly, Question } from './anomaly.ts';
import { findWrongReads, type Origin, type Sighting, type Use } from './wrong-reads.ts';
import { clientText } from '../explain.ts';

/** The operations on one key. */
interface Register {
  readonly key: string | undefined;
  readonly uses: Use[];
  /** By value: a write that was refused. */
  readonly refused: Map<unknown, Use>;
  /** By value: its first and last write, and when its last read began. */
  readonly firstWritten: Map<unknown, Use>;
  readonly written: Map<unknown, Use>;
  readonly lastReadAt: Map<unknown, number>;
}

/** What the end of a history shows about a register. Without final reads it lacks nothing. */
interface Ending {
  readonly hasEnded: boolean;
  readonly lacks: (newer: Sighting) => boolean;
}

type Asked = Pick<Question, 'history' | 'isLinearizable' | 'finalReads'>;

export function isRegister(model: Question['model']): model is Model {
  return typeof model !== 'string' && ['register', 'cas-register', 'map'].includes(model.name);
}

/** By the position of the wrong answer, and for each key in the order of the replies. */
export function registerAnomalies(question: Asked, model: Model): Map<number, Anomaly> {
  const found = new Map<number, Anomaly>();
  const readers = question.finalReads === 'inferred' ? lastingReaders(question, model) : [];
  for (const register of registersIn(question, model)) {
    const { wrong, origins } = findWrongReads(register.uses, model.initialValue ?? null);
    const finals = finalReadsOf(register, question, readers);
    const ending = { hasEnded: question.finalReads !== undefined, lacks: lacking(finals, origins) };
    for (const { read, outdated } of wrong) {
      const anomaly =
        outdated === null
          ? nameUnwritten(read, register)
          : nameOutdated(read, outdated.origin, outdated.newer, register, ending);
      const needsRealTime = outdated !== null || anomaly.key === FUTURE_READ;
      if (question.isLinearizable || !needsRealTime) found.set(read.position, anomaly);
    }
  }
  return found;
}

function registersIn({ history }: Asked, model: Model): Iterable<Register> {
  const registers = new Map<unknown, Register>();
  for (const [position, operation] of history.entries()) {
    const { client, input, output, outcome, invokedAt: start, completedAt } = operation;
    const part = model.partitionBy?.(input);
    const { key } = input as { readonly key?: string };
    if (!registers.has(part)) {
      const writes = { refused: new Map(), firstWritten: new Map(), written: new Map() };
      registers.set(part, { key, uses: [], ...writes, lastReadAt: new Map() });
    }
    const { uses, refused, firstWritten, written, lastReadAt } = registers.get(part) as Register;
    const asked = model.access?.(input, undefined);
    const done = outcome === 'ok' ? model.access?.(input, output) : asked;
    const { observes: reads, produces: writes } = (outcome === 'fail' ? null : done) ?? {};
    const end = outcome === 'ok' ? (completedAt ?? Infinity) : Infinity;
    const use = { position, client, start, end, reads, writes };
    uses.push(use);
    if (writes !== undefined && !written.has(valueKey(writes)))
      firstWritten.set(valueKey(writes), use);
    if (writes !== undefined) written.set(valueKey(writes), use);
    else if (asked?.produces !== undefined) refused.set(valueKey(asked.produces), use);
    if (outcome === 'ok' && reads !== undefined) lastReadAt.set(valueKey(reads), start);
  }
  return registers.values();
}

/** The clients that read, unless they have crashed. */
function lastingReaders({ history }: Asked, model: Model): string[] {
  const last = new Map(history.map(({ client, outcome }) => [client, outcome]));
  const reads = history.filter(({ input }) => model.isPure?.(input, undefined));
  return [...new Set(reads.map(({ client }) => client))].filter((one) => last.get(one) !== 'info');
}

function finalReadsOf({ uses }: Register, { finalReads }: Asked, readers: string[]): Use[] {
  const confirmed = uses.filter(({ end }) => end < Infinity);
  const reads = confirmed.filter((use) => use.reads !== undefined && use.writes === undefined);
  if (finalReads !== 'inferred')
    return reads.filter(({ start }) => start >= (finalReads ?? Infinity));
  const writes = confirmed.filter((use) => use.writes !== undefined);
  const writtenAt = writes.reduce((last, { end }) => Math.max(last, end), -Infinity);
  const later = reads.filter(({ start }) => start > writtenAt);
  const lastOf = new Map(later.map((read) => [read.client, read]));
  // A single client may only have asked a replica that is behind.
  const isWitnessed = lastOf.size > 1 && readers.every((client) => lastOf.has(client));
  return isWitnessed ? [...lastOf.values()] : [];
}

function lacking(finals: readonly Use[], origins: ReadonlyMap<unknown, Origin>): Ending['lacks'] {
  const isOlder = ({ reads = null, start }: Use, { use, value, from }: Sighting): boolean => {
    const origin = origins.get(valueKey(reads));
    if (origin === undefined || start <= use.end || valueKey(reads) === valueKey(value)) {
      return false;
    }
    return origin.settledAt < from || origin.swappedBy === use;
  };
  return (newer) => finals.length > 0 && finals.every((read) => isOlder(read, newer));
}

const valueText = (value: Value = null): string => (value === null ? 'nothing' : show(value));

const writeText = ({ client, writes }: Use): string =>
  `${clientText(client)}'s write of ${show(writes)}`;

function readText({ client, reads, writes }: Use, { key }: Register): string {
  const place = key === undefined ? 'the register' : `key ${key}`;
  if (writes === undefined) return `${clientText(client)} read ${valueText(reads)} from ${place}`;
  return `${clientText(client)} changed ${place} from ${valueText(reads)} to ${show(writes)}`;
}

function nameUnwritten(read: Use, register: Register): Anomaly {
  const seen = readText(read, register);
  const value = valueKey(read.reads ?? null);
  const refused = register.refused.get(value);
  const later = register.firstWritten.get(value) ?? refused;
  if (refused !== undefined && refused.start <= read.end) {
    const text = `${seen}, although ${clientText(refused.client)}'s write of that value failed.`;
    return named(DIRTY_READ, text, [refused.position, read.position]);
  }
  if (later === undefined) {
    const where = register.key === undefined ? '' : ' there';
    const text = `${seen}, although no one wrote that value${where}.`;
    return named(INVENTED_VALUE, text, [read.position]);
  }
  const text = `${seen} before ${clientText(later.client)} began to write that value.`;
  return named(FUTURE_READ, text, [read.position, later.position]);
}

function positionsOf(uses: readonly (Use | null | undefined)[]): number[] {
  return [...new Set(uses.flatMap((one) => one?.position ?? []))];
}

function nameOutdated(
  read: Use,
  { write: own, firstRead }: Origin,
  newer: Sighting,
  register: Register,
  { hasEnded, lacks }: Ending,
): Anomaly {
  const { use, value, write, from } = newer;
  const seen = readText(read, register);
  // Without a reply in time, only a read shows that the older write came first.
  const isDatedByRead = own !== null && own.end >= from && (firstRead?.end ?? from) < from;
  const conflict = positionsOf([isDatedByRead ? firstRead : null, use, read]);
  const positions = [...conflict, ...positionsOf([own, write])];
  const as = (key: string, text: string, mayBe: string[] = []): Anomaly => ({
    ...named(key, text, positions),
    conflict,
    ...(mayBe.length > 0 && { mayBe }),
  });
  const isGone = lacks(newer);
  const isSeenAgain = (register.lastReadAt.get(valueKey(value)) ?? -Infinity) > read.end;
  const missed =
    use === write
      ? `${seen}, although ${writeText(use)} was confirmed before.`
      : `${seen}, although ${clientText(use.client)} had read the newer ${show(value)} before.`;
  const mayRepeat = own !== null && own.reads === undefined && own.end >= use.start;
  if (mayRepeat && firstRead !== undefined && use === write && !isSeenAgain) {
    const otherwise = isGone ? 'lost' : 'lost or the last read was stale';
    const text =
      `${writeText(own)} was seen by ${clientText(firstRead.client)} ` +
      `and overwritten by ${writeText(use)}, ` +
      `and then ${seen}. The first write had no reply yet, so a client or its driver may have ` +
      `repeated the request. The history is the same if the second write was ${otherwise}.`;
    const twice = named(APPLIED_TWICE, text, [...positions, firstRead.position]);
    return {
      ...twice,
      conflict: positionsOf([firstRead, use, read]),
      mayBe: isGone ? [LOST_WRITE] : [LOST_WRITE, STALE_READ],
    };
  }
  if (read.writes !== undefined && use === write) {
    const text = `${seen}, although ${writeText(use)} had replaced that value.`;
    return as(LOST_UPDATE, text, isSeenAgain ? [] : [LOST_WRITE]);
  }
  const mayBe = use === write ? [LOST_WRITE] : [LOST_WRITE, DIRTY_READ];
  const undecided = `${missed} The history does not show whether that write is lost.`;
  const isWrittenAgain = (register.written.get(valueKey(value))?.start ?? -Infinity) > use.end;
  if (isSeenAgain && isWrittenAgain) return as(STALE_READ, undecided, mayBe);
  if (isSeenAgain) return as(STALE_READ, `${missed} A later operation sees ${valueText(value)}.`);
  if (write?.end === Infinity && hasEnded) {
    const text =
      `${readText(use, register)}, but ${writeText(write)} was never confirmed, and then ` +
      `${seen}.`;
    return as(DIRTY_READ, text, isGone ? [] : [STALE_READ]);
  }
  if (write !== null && isGone) {
    return as(LOST_WRITE, `${missed} All final reads show a state from before that write.`);
  }
  return as(STALE_READ, undecided, mayBe);
}
