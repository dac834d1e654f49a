/** Judges what a stream says that it holds. */
import type { Findings, Rule } from './findings.ts';
import { acksOf, covers, isConfirmed, label, matches, NS_PER_MS } from './history.ts';
import type { Consumer, History, Moment, Removal, Span, Stored, Write } from './history.ts';
import { CAUSES } from './keys.ts';
import { seen, type Message } from './writes.ts';

export interface State {
  readonly messages: number;
  readonly bytes: number;
  readonly first_seq: number;
  readonly last_seq: number;
  readonly deleted?: readonly number[];
  readonly num_deleted?: number;
  readonly num_subjects?: number;
  readonly subjects?: Readonly<Record<string, number>>;
  readonly first_ts?: string;
  readonly last_ts?: string;
  readonly consumer_count?: number;
  /** What the server has noticed to be missing from its files. */
  readonly lost?: { readonly msgs?: readonly number[] | null };
}

export interface Query {
  readonly seq?: number;
  readonly last_by_subj?: string;
  readonly next_by_subj?: string;
}

/** A damaged state may claim any range. No run publishes this many messages. */
const MOST_MESSAGES = 10_000;
const STUCK_FLOOR = 'behind a message at max_deliver';

export function sequencesIn({ messages, first_seq, last_seq, deleted = [] }: State): number[] {
  const length = messages === 0 ? 0 : Math.min(last_seq - first_seq + 1, MOST_MESSAGES);
  return Array.from({ length }, (_, i) => first_seq + i).filter((seq) => !deleted.includes(seq));
}

/** The state may be old, but its last sequence says which writes it has to reflect. */
export function* listed(history: History, state: State, read: Moment): Findings {
  const held = new Set(sequencesIn(state));
  const says = `${read.id} shows ${history.name}`;
  if (held.size !== state.messages) {
    yield ['state-adds-up', `${says} with ${state.messages} messages, but ${held.size} sequences`];
    return;
  }
  const lost = history.owed(read, ({ seq }) => seq <= state.last_seq && !held.has(seq));
  if (lost)
    yield [
      'no-lost-message',
      `${says} without ${label(lost)}, which nothing has removed`,
      state.lost?.msgs?.includes(lost.seq) ? 'reported as lost' : riskTo(history, lost, read),
    ];
  const all = [...history.stored.values()];
  const ahead = all.find(({ seq, ended }) => seq > state.last_seq && ended <= read.began);
  if (ahead)
    yield ['last-sequence', `${says} up to sequence ${state.last_seq}, without ${label(ahead)}`];

  const applied = all.filter(({ seq }) => seq <= state.last_seq).map(({ began }) => began);
  const asOf = history.isClustered ? Math.max(...applied) : read.began;
  const present = all.filter(({ seq }) => held.has(seq));
  for (const one of present) {
    const cause = removerOf(history, one, asOf);
    if (cause)
      yield [
        ruleOf(history, one, cause),
        `${says} with ${label(one)}, which ${cause.id} removed`,
        meansOf(history, one, cause),
      ];
  }
  const peersOf = (one: Stored) => present.filter(({ subject }) => subject === one.subject).length;
  for (const [rule, limit, value] of [
    ['limits', 'max_msgs', state.messages],
    ['limits', 'max_bytes', state.bytes],
    ['subject-limit', 'max_msgs_per_subject', Math.max(...present.map(peersOf))],
  ] as const) {
    const most = Math.max(...history.limits(limit));
    if (value > most) yield [rule, `${says} at ${value}, although its ${limit} is ${most}`, limit];
  }
}

/** What may have taken a message that is missing. */
export function riskTo(history: History, lost: Stored, read: Span): string {
  const readers = history.readersOf(lost);
  const { retention } = history.configs[0];
  if (retention !== 'interest') return `${retention} retention`;
  if (readers.some(({ wasInterrupted }) => wasInterrupted))
    return 'interest of a consumer whose setup was interrupted';
  return readers.some((one) => history.hasLaterRemoval(one, lost, read.ended))
    ? CAUSES.laterRemoval
    : 'interest retention';
}

/** How a message was removed that is still there. */
function meansOf(history: History, one: Stored, remover: Removal): string {
  if (ruleOf(history, one, remover) === 'no-evicted-message') return 'evicted';
  if ('rollup' in remover) return 'rolled up';
  if (remover.only !== undefined) return 'deleted';
  if (remover.keep) return 'purged with keep';
  if (remover.filter && remover.filter !== '>') return 'purged by subject';
  if (!remover.below) return 'purged';
  const hasDeletions = history.removals.some(({ only }) => only);
  return `purged up to a sequence${hasDeletions ? ' among deletions' : ''}`;
}

/** A confirmed deletion has found its message. The others may have come after a limit took it. */
function ruleOf(history: History, one: Stored, remover: Span): Rule {
  if ('only' in remover) return 'no-deleted-message';
  const earlier = history.after(one).filter(({ began }) => began < remover.ended);
  if (history.mayBeEvicted(one, remover.ended, earlier)) return 'no-evicted-message';
  return 'rollup' in remover ? 'rollup' : 'no-purged-message';
}

/** A request that was confirmed by `asOf`, and must have removed the message. */
function removerOf(history: History, one: Stored, asOf: number): Span | undefined {
  const later = [...history.stored.values()].filter(({ seq }) => seq > one.seq);
  const removal = history.removals.find((request) => {
    const { began, ended, filter, keep = 0 } = request;
    if (ended > asOf || one.ended > began || !covers(request, one)) return false;
    const isKept = (other: Stored) =>
      other.ended <= began && matches(filter, other.subject) && !history.mayBeGone(other, ended);
    return keep === 0 || later.filter(isKept).length >= keep;
  });
  const rollsUp = ({ rollup, subject, ended }: Stored) =>
    ended <= asOf && (rollup === 'all' || (rollup === 'sub' && subject === one.subject));
  // Under other policies, a rollup that no consumer wants is not stored.
  return removal ?? (history.configs[0].retention === 'limits' ? later.find(rollsUp) : undefined);
}

export function* got(
  history: History,
  query: Query,
  found: Message | null,
  read: Moment,
): Findings {
  const { seq: from = 0, last_by_subj: last, next_by_subj: next } = query;
  const fits = ({ seq, subject }: Message) =>
    (last ?? next) ? matches(last ?? next, subject) && seq >= from : seq === from;
  const stale = (last ?? next) ? 'get-by-subject' : 'get-by-sequence';
  const result = found ? `sequence ${found.seq}` : 'nothing';
  const says = `${read.id} through ${read.host} returns ${result}`;
  if (found) {
    yield* seen(history, found, read);
    if (!fits(found)) yield ['get-filter', `${says} on ${found.subject}, which it did not ask for`];
    const stored = history.stored.get(found.seq);
    const cause = stored && removerOf(history, stored, read.began);
    if (cause)
      yield [
        history.isClustered ? stale : ruleOf(history, stored, cause),
        `${says}, but ${cause.id} removed ${stored.id}`,
        meansOf(history, stored, cause),
      ];
  }
  const isBetter = ({ seq }: Stored) => !found || (last ? seq > found.seq : seq < found.seq);
  const missed = history.owed(read, (one) => fits(one) && isBetter(one));
  if (!missed) return;
  const newest = history.stored.get(
    Math.max(...[...history.stored.values()].filter(fits).map(({ seq }) => seq)),
  );
  const followsRemoval = last && !found && newest && history.mayBeGone(newest, read.ended);
  yield [
    stale,
    `${says}, and misses ${label(missed)}`,
    followsRemoval ? CAUSES.lastOfSubject : riskTo(history, missed, read),
  ];
}

/** `description` is that of the stream's configuration, or null if there is no such stream. */
export function* described(history: History, description: string | null, read: Moment): Findings {
  const { name, configs, deletion } = history;
  if (description === null) {
    if (deletion !== undefined || configs[0].ended > read.began) return;
    const owed = history.owed(read, () => true);
    const how = history.creations > 1 ? ' on a retry' : '';
    const past = `${configs[0].id} created${how}${owed ? ` and which confirmed ${owed.id}` : ''}`;
    const wasInterrupted = history.creations > 1 || !configs.every(isConfirmed);
    const step = history.creations > 1 ? 'creation' : 'update';
    const rule = wasInterrupted ? 'atomic-stream-setup' : 'no-lost-stream';
    yield [
      rule,
      `${read.id} does not find the stream ${name}, which ${past}`,
      wasInterrupted ? step : undefined,
    ];
  } else if (deletion === undefined) {
    const shown = configs.find(({ id }) => id === description)?.ended ?? -Infinity;
    const newer = configs.findLast(({ began, ended }) => began >= shown && ended <= read.began);
    if (newer)
      yield ['no-lost-update', `${read.id} shows ${name} as of ${description}, not ${newer.id}`];
    // The client reuses a name only after a confirmed deletion.
    else if (shown === -Infinity)
      yield ['no-deleted-stream', `${read.id} finds the deleted ${name} of ${description}`];
  } else if (deletion.ended <= read.began && !history.hasOpenCommand) {
    yield ['no-deleted-stream', `${read.id} finds ${name}, which ${deletion.id} deleted`];
  }
}

/** Expired and consumed messages go in the background, so findings count only if they last. */
export function* retained(history: History, state: State, read: Moment): Findings {
  const { retention } = history.configs[0];
  const ageMs = Math.max(...history.limits('max_age')) / NS_PER_MS;
  for (const one of sequencesIn(state).flatMap((seq) => history.stored.get(seq) ?? [])) {
    const says = `${history.name} still has ${label(one)}`;
    if (read.began - one.ended > (one.ttlMs ?? ageMs))
      yield ['expiry', `${says}, which has expired`, one.ttlMs ? 'Nats-TTL' : 'max_age'];
    const readers = history.readersOf(one);
    // The server keeps a message that has reached `max_deliver`, whatever is acknowledged after it.
    const isDone = (reader: Consumer) =>
      acksOf(reader, one.seq).some(
        (ack) => isConfirmed(ack) && (ack.seq === one.seq || !reader.config.max_deliver),
      );
    if (retention !== 'limits' && readers.length > 0 && readers.every(isDone))
      yield [
        'retention',
        `${says}, which all its consumers have acknowledged`,
        isAboveStuckFloor(history, one) ? `${retention} ${STUCK_FLOOR}` : retention,
      ];
  }
}

/** Whether a consumer has acknowledged it, but may have given up on an earlier message. */
function isAboveStuckFloor(history: History, one: Stored): boolean {
  const earlier = [...history.stored.values()].filter(({ seq }) => seq < one.seq);
  const isOpen = (reader: Consumer, { subject, seq }: Stored): boolean =>
    matches(reader.config.filter_subject, subject) && !acksOf(reader, seq).some(isConfirmed);
  return history
    .readersOf(one)
    .some(
      (reader) =>
        reader.config.max_deliver !== undefined &&
        acksOf(reader, one.seq).length > 0 &&
        earlier.some((other) => isOpen(reader, other)),
    );
}

/** Whether it is still wanted, but only by consumers that a replica may have learnt of after it. */
function precedesItsReaders(history: History, write: Write): boolean {
  const readers = history
    .readersOf(write)
    .filter(({ deletion }) => !deletion || deletion.ended > write.began);
  return (
    !write.isRefused &&
    readers.every(({ ended, deletion }) => ended > write.began || deletion) &&
    readers.some((reader) => !acksOf(reader, write.seq ?? Infinity).some(isConfirmed))
  );
}

export function* reached(
  what: string,
  hasAnswered: boolean,
  kind: 'stream' | 'consumer' = 'stream',
): Findings {
  if (!hasAnswered) yield [`${kind}-available`, `${what} gets no answer, or only an error`];
}

/** The states that the stream's replicas have, by host. */
export function* compared(
  history: History,
  states: ReadonlyMap<string, State | undefined>,
): Findings {
  const textOf = (state?: State) =>
    state ? `${state.messages} messages up to sequence ${state.last_seq}` : 'nothing';
  if (new Set([...states.values()].map(textOf)).size <= 1) return;
  const each = [...states].map(([host, state]) => `${host} has ${textOf(state)}`);
  yield [
    'replicas-agree',
    `of ${history.name}, ${each.join(', ')}`,
    disagreement(history, [...states.values()]),
  ];
}

function hasRaisedLimit(history: History): boolean {
  return (['max_msgs', 'max_msgs_per_subject', 'max_bytes'] as const).some((name) =>
    history.limits(name).some((value, i, all) => value > (all[i - 1] ?? value)),
  );
}

/** Replicas apply some removals by their own state, so those are the first suspects. */
function disagreement(history: History, states: readonly (State | undefined)[]): string {
  const { removals, configs, stored, writes } = history;
  const { retention } = configs[0];
  if (states.includes(undefined)) return 'a replica is missing';
  if (new Set(states.map((state) => state?.last_seq)).size > 1) return 'last sequences';
  if (removals.some(({ keep }) => keep)) return 'counts after a purge with keep';
  if (removals.some((one) => one.only && !isConfirmed(one)))
    return 'counts after a failed deletion';
  if (retention !== 'limits' && [...stored.values()].some((one) => isAboveStuckFloor(history, one)))
    return `counts ${STUCK_FLOOR}`;
  if (
    retention === 'interest' &&
    [...writes.values()].some((one) => precedesItsReaders(history, one))
  )
    return 'counts after a message that precedes its consumers';
  if (hasRaisedLimit(history)) return 'counts after a raised limit';
  return `counts under ${retention} retention`;
}

/** `ids`: all that a mirror of the stream holds, or a stream that has it as its source. */
export function* copied(history: History, ids: readonly string[], read: Span): Findings {
  const says = `the copy of ${history.name}`;
  // The copy may still know an id that the stream has forgotten.
  const hasTwin = (one: Stored) =>
    [...history.writes.values()].some(
      (other) => other !== one && one.key && other.key === one.key && !other.isRefused,
    );
  const missing = history.owed(read, (one) => !ids.includes(one.id) && !hasTwin(one));
  if (missing) yield ['complete-copy', `${says} lacks ${label(missing)}`];
  const all = [...history.stored.values()];
  const known = ids.flatMap((id) => all.find((one) => one.id === id) ?? []);
  const late = known.find(({ seq }, i) => seq <= (known[i - 1]?.seq ?? 0));
  if (late) yield ['copy-order', `${says} has ${label(late)} twice or out of order`];
}
