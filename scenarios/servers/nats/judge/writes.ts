/** Judges where messages are stored. Writes are linearizable, so this holds for stale reads too. */
import type { Findings } from './findings.ts';
import {
  isConfirmed,
  label,
  NS_PER_MS,
  type History,
  type Moment,
  type Stored,
  type Write,
} from './history.ts';
import { CAUSES } from './keys.ts';

export interface Message {
  readonly seq: number;
  readonly subject: string;
  readonly body: string;
  /** The headers, as they were received. */
  readonly head?: string;
  /** In ms. */
  readonly time?: number | undefined;
}

export const headerIn = (head: string | undefined, name: string): string | undefined =>
  new RegExp(`^${name}: ?(.*)`, 'm').exec(head ?? '')?.[1];

export const idOf = ({ body, head }: Message): string =>
  body.split(' ', 1)[0] || (headerIn(head, 'Id') ?? '');

/** The default. A shorter `max_age` shortens it, but then the first message may be gone too. */
const DUPLICATE_WINDOW_MS = 120_000;

export function* confirmed(history: History, write: Write, seq: number, now: number): Findings {
  for (const one of write.batch ?? [write]) one.ended = Math.min(one.ended, now);
  yield* placed(history, write, seq, now);
}

export function* refused(write: Write): Findings {
  write.isRefused = true;
  if (write.seq !== undefined)
    yield ['no-refused-message', `${label(write)} is stored, although it was refused`];
}

/** A stream has said no. In a cluster that may be a deposed leader, while the new one stores it. */
export function* declined(history: History, write: Write): Findings {
  if (!history.isClustered || history.configs.every(({ num_replicas }) => num_replicas === 1))
    yield* refused(write);
}

/** The server says that it already has the message's key, at `seq`. */
export function* duplicate(history: History, write: Write, seq: number, now: number): Findings {
  yield* refused(write);
  const twins = [...history.writes.values()].filter(
    (one) => one.key === write.key && !one.isRefused,
  );
  const [first, second] = twins.filter((one) => (one.seq ?? seq) === seq);
  if (first === undefined || seq === 0 || (history.stored.get(seq) ?? first).key !== write.key) {
    const claim = `${write.id} is dropped as a duplicate of sequence ${seq}`;
    yield twins.length > 0
      ? ['duplicate-sequence', `${claim}, which does not have its id, ${write.key}`]
      : ['only-duplicates-dropped', `${claim}, but no stored message has its id, ${write.key}`];
  } else if (second === undefined) yield* confirmed(history, first, seq, now);
}

/** A get or a consumer has returned a message. */
export function* seen(history: History, message: Message, read: Moment): Findings {
  const { seq, subject, body, head, time } = message;
  const id = idOf(message);
  const write = history.writes.get(id);
  if (write?.body !== body || write.subject !== subject) {
    const what = `"${id.slice(0, 20)}" on ${subject} at sequence ${seq}`;
    yield ['only-published-messages', `${read.id} returns ${what}, which no client published so`];
    return;
  }
  yield* placed(history, write, seq, read.ended);
  if (write.seq !== seq) return;
  write.time ??= time;
  if (time !== write.time)
    yield [
      'reply-fields',
      `${read.id} returns ${label(write)} with the time ${time}, but it had ${write.time}`,
      'time',
    ];
  const sent = {
    'Nats-Msg-Id': write.key,
    'Nats-Rollup': write.rollup,
    'Nats-TTL': write.ttlMs && `${write.ttlMs}ms`,
  };
  for (const [name, value] of Object.entries(sent))
    if (head !== undefined && headerIn(head, name) !== value)
      yield [
        'reply-fields',
        `${read.id} returns ${label(write)} with another ${name} than was sent`,
        name,
      ];
}

/** A batch is stored whole and without gaps, so one of its messages places all. */
function* placed(history: History, write: Write, seq: number, now: number): Findings {
  const { batch = [write] } = write;
  for (const [i, one] of batch.entries()) {
    const own = seq + i - batch.indexOf(write);
    const other = history.stored.get(own);
    if (other === one) continue;
    if (other !== undefined || one.seq !== undefined) {
      const both = other
        ? `both ${other.id} and ${one.id} at sequence ${own}`
        : `${one.id} at both sequence ${one.seq} and ${own}`;
      const isTorn = [one, other].some((each) => each?.batch && !isConfirmed(each));
      yield [isTorn ? 'atomic-batch' : 'one-message-per-sequence', `${history.name} has ${both}`];
      return;
    }
    const stored = Object.assign(one, { seq: own });
    if (one.isRefused) yield* refused(one);
    if (one.expects?.of === 'stream' && own !== one.expects.seq + 1)
      yield ['expected-sequence', `${label(one)} was to follow sequence ${one.expects.seq}`];
    for (const known of history.stored.values()) {
      yield* known.seq < own
        ? pair(history, known, stored, now)
        : pair(history, stored, known, now);
    }
    history.stored.set(own, stored);
  }
}

function* pair(history: History, low: Stored, high: Stored, now: number): Findings {
  if (high.ended <= low.began)
    yield ['publish-order', `${label(low)} was published after ${label(high)} was confirmed`];
  const wasThere = () => !history.mayBeGone(low, now, high.seq);
  const { key, expects } = high;
  const windowMs = (history.configs[0].duplicate_window ?? 0) / NS_PER_MS || DUPLICATE_WINDOW_MS;
  // A server that restarts knows only the ids of the messages that it still has.
  if (key && key === low.key && now - low.began < windowMs && wasThere())
    yield [
      'deduplication',
      `${label(low)} and ${label(high)} have the same id, ${key}`,
      low.began < history.restoredAt ? CAUSES.restore : undefined,
    ];
  if (
    expects?.of === 'subject' &&
    low.subject === high.subject &&
    low.seq > expects.seq &&
    wasThere()
  ) {
    const wish = `${label(high)} was to follow sequence ${expects.seq} on ${high.subject}`;
    yield ['expected-subject-sequence', `${wish}, but ${label(low)} lies between`];
  }
}
