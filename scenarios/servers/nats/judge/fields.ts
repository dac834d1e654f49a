/** Judges the fields of replies that no other rule is about. The field's name is the finding's detail. */
import type { Delivery } from './deliveries.ts';
import type { Findings } from './findings.ts';
import { covers, isConfirmed, matches, OVERHEAD } from './history.ts';
import type { Config, Consumer, History, Removal, Span, Write } from './history.ts';
import { CAUSES } from './keys.ts';
import { riskTo, sequencesIn, type State } from './reads.ts';

interface Position {
  readonly consumer_seq: number;
  readonly stream_seq: number;
}

export interface ConsumerInfo {
  readonly stream_name?: string;
  readonly name?: string;
  readonly config?: object;
  readonly delivered?: Position;
  readonly ack_floor?: Position;
  readonly num_ack_pending?: number;
  readonly num_redelivered?: number;
  readonly num_waiting?: number;
  readonly num_pending?: number;
}

export interface PubAck {
  readonly stream?: string;
  /** Of the messages in an atomic batch. */
  readonly count?: number;
}

export interface Dates {
  readonly created?: string;
  /** When the server made the reply. */
  readonly ts?: string;
}

const CLOCK_ERROR_MS = 100;

function* equal({ id }: Span, field: string, got: unknown, right: unknown): Findings {
  if (JSON.stringify(got) !== JSON.stringify(right))
    yield [
      'reply-fields',
      `${id} gets ${field} ${JSON.stringify(got)} in place of ${JSON.stringify(right)}`,
      field,
    ];
}

function* within({ id }: Span, field: string, got: number, least: number, most: number): Findings {
  if (got < least)
    yield [
      'reply-fields',
      `${id} gets ${field} ${got}, but at least ${least} is right`,
      `${field} is too low`,
    ];
  if (got > most)
    yield [
      'reply-fields',
      `${id} gets ${field} ${got}, but at most ${most} is right`,
      `${field} is too high`,
    ];
}

/** The server replaces a setting of 0 with its default. */
function* echoed(read: Span, got: object, sent: object): Findings {
  for (const [name, value] of Object.entries(sent))
    if (value && !['id', 'began', 'ended'].includes(name))
      yield* equal(read, `config.${name}`, Reflect.get(got, name), value);
}

export function* acknowledged(history: History, write: Write, ack: PubAck): Findings {
  yield* equal(write, 'stream', ack.stream, history.name);
  yield* equal(write, 'count', ack.count, write.batch?.length);
  const most = Math.max(...history.limits('max_msg_size'));
  if (write.body.length > most && !write.isRefused)
    yield [
      'limits',
      `${write.id} is stored with ${write.body.length} bytes, although max_msg_size is ${most}`,
      'max_msg_size',
    ];
}

/** A single server has refused a conditional write, and names `last` as the last sequence. */
export function* contradicted(history: History, write: Write, last: number, now: number): Findings {
  const { id, expects, subject } = write;
  const says = `${id} is refused with "wrong last sequence: ${last}"`;
  const newer = history.owed(
    { ...write, ended: now },
    (one) => one.seq > last && (expects?.of === 'stream' || one.subject === subject),
  );
  if (last === expects?.seq)
    yield ['reply-fields', `${says}, which it expected`, 'a met condition is refused'];
  else if (newer && expects?.of === 'subject' && history.configs[0].retention === 'interest')
    yield [
      'no-lost-message',
      `${says}, so ${newer.id} is gone`,
      riskTo(history, newer, { ...write, ended: now }),
    ];
  else if (newer)
    yield ['reply-fields', `${says}, but ${newer.id} is newer`, 'a refusal names an old sequence'];
}

export function* configured(history: History, config: Config, read: Span): Findings {
  yield* echoed(read, config, history.configs.find(({ id }) => id === config.description) ?? {});
}

/**
 * The times in a reply about a stream or consumer that `creation` has made. `origin` is the client's
 * time 0 on the wall clock, which it shares with the servers.
 */
export function* dated(reply: Dates, creation: Span, read: Span, origin: number): Findings {
  const spans = { ts: read, created: creation };
  for (const field of ['ts', 'created'] as const) {
    const time = reply[field];
    if (time === undefined) continue;
    const least = Math.floor(spans[field].began) - CLOCK_ERROR_MS;
    const most = Math.ceil(Math.min(spans[field].ended, read.ended)) + CLOCK_ERROR_MS;
    yield* within(read, field, Math.round(Date.parse(time) - origin), least, most);
  }
}

/** `peers`: the leader and the replicas that a stream's `cluster` names. */
export function* grouped(history: History, peers: readonly string[], read: Span): Findings {
  const { num_replicas: wanted } = history.configs[0];
  if (history.configs.some(({ num_replicas }) => num_replicas !== wanted)) return;
  if (peers.length !== wanted || new Set(peers).size !== wanted)
    yield [
      'counts',
      `${read.id} shows ${history.name} on ${peers.join(', ')}, but it has ${wanted} replicas`,
      'cluster',
    ];
}

export function* measured(history: History, state: State, read: Span): Findings {
  const held = sequencesIn(state);
  const known = held.flatMap((seq) => history.stored.get(seq) ?? []);
  yield* equal(read, 'num_deleted', state.num_deleted ?? 0, state.deleted?.length ?? 0);
  if (held.length !== state.messages || known.length !== held.length) return;
  const payload = known.reduce((sum, { subject, body }) => sum + subject.length + body.length, 0);
  const subjects = new Set(known.map(({ subject }) => subject)).size;
  yield* within(read, 'bytes', state.bytes, payload, payload + known.length * OVERHEAD);
  const miscounts = within(read, 'num_subjects', state.num_subjects ?? 0, subjects, subjects);
  for (const [rule, message, detail] of miscounts)
    yield [rule, message, state.lost?.msgs?.length ? `${detail} after a loss` : detail];
  const [first] = known;
  const last = known.at(-1);
  if (first && first.seq !== state.first_seq) {
    const { removals } = history;
    const isMixed = removals.some(({ below }) => below) && removals.some(({ only }) => only);
    yield [
      'reply-fields',
      `${read.id} gets first_seq ${state.first_seq} in place of ${first.seq}`,
      isMixed ? CAUSES.firstSequence : 'first_seq',
    ];
    return;
  }
  if (first?.time) yield* equal(read, 'first_ts', Date.parse(state.first_ts ?? ''), first.time);
  if (last?.time && last.seq === state.last_seq)
    yield* equal(read, 'last_ts', Date.parse(state.last_ts ?? ''), last.time);
}

/** The server counts these apart from the rest of the state, so only a lasting difference counts. */
export function* counted(history: History, state: State, read: Span): Findings {
  const { subjects = {}, consumer_count: consumers = 0 } = state;
  const says = `${read.id} shows ${history.name}`;
  const durable = history.consumers.filter(
    (one) => isConfirmed(one) && !one.deletion && !one.wasInterrupted,
  );
  if (consumers < durable.length)
    yield [
      'counts',
      `${says} with ${consumers} of its ${durable.length} consumers`,
      'consumer_count',
    ];
  const held = sequencesIn(state).flatMap((seq) => history.stored.get(seq)?.subject ?? []);
  if (held.length !== state.messages) return;
  for (const subject of new Set([...held, ...Object.keys(subjects)])) {
    const right = held.filter((one) => one === subject).length;
    if (subjects[subject] !== right)
      yield [
        'counts',
        `${says} with ${subjects[subject] ?? 0} messages on ${subject}, but it has ${right}`,
        'subjects',
      ];
  }
}

/** A purge or deletion is confirmed. Only a purge counts its messages. */
export function* removed(
  history: History,
  removal: Removal,
  reply: { readonly success?: boolean; readonly purged?: number },
): Findings {
  yield* equal(removal, 'success', reply.success, true);
  if (reply.purged === undefined) return;
  const possible = [...history.writes.values()].filter(
    (one) => !one.isRefused && covers(removal, { ...one, seq: one.seq ?? 0 }),
  );
  const certain = [...history.stored.values()].filter(
    (one) =>
      one.ended <= removal.began &&
      covers(removal, one) &&
      !history.mayBeGone(one, removal.ended, Infinity, removal),
  );
  const beyondKept = ({ length }: readonly Write[]): number =>
    Math.max(0, length - (removal.keep ?? 0));
  yield* within(removal, 'purged', reply.purged, beyondKept(certain), beyondKept(possible));
}

function mostMessages(history: History, { config }: Consumer): number {
  return [...history.writes.values()].filter(({ subject }) =>
    matches(config.filter_subject, subject),
  ).length;
}

export function* reported(
  history: History,
  consumer: Consumer,
  info: ConsumerInfo,
  read: Span,
): Findings {
  yield* equal(read, 'stream_name', info.stream_name, history.name);
  yield* equal(read, 'name', info.name, consumer.id);
  yield* echoed(read, info.config ?? {}, consumer.config);
  for (const field of ['num_pending', 'num_ack_pending', 'num_redelivered'] as const)
    yield* within(read, field, info[field] ?? 0, 0, mostMessages(history, consumer));
  yield* within(read, 'num_waiting', info.num_waiting ?? 0, 0, consumer.pulls ?? 0);
  for (const field of ['stream_seq', 'consumer_seq'] as const)
    yield* within(
      read,
      `ack_floor.${field}`,
      info.ack_floor?.[field] ?? 0,
      0,
      info.delivered?.[field] ?? 0,
    );
}

/** What the reply subject of a delivery says. */
export function* labelled(
  history: History,
  consumer: Consumer,
  one: Delivery,
  pull: Span,
): Findings {
  const { max_deliver: most = Infinity } = consumer.config;
  yield* equal(pull, 'stream', one.stream, history.name);
  yield* equal(pull, 'consumer', one.consumer, consumer.id);
  yield* within(pull, 'delivery count', one.count ?? 0, 1, most);
  yield* within(pull, 'pending count', one.pending ?? 0, 0, mostMessages(history, consumer));
}
