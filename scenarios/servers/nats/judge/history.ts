/** What the client has asked of one stream, and which messages the stream may have dropped. */

/** In ms. A request without a definite reply never ends: it may take effect at any time. */
export interface Span {
  readonly id: string;
  readonly began: number;
  ended: number;
}

export interface Write extends Span {
  readonly subject: string;
  /** Begins with its id. If it is empty, the header `Id` has that. */
  readonly body: string;
  /** The header `Nats-Msg-Id`. */
  readonly key?: string;
  readonly expects?: { readonly of: 'stream' | 'subject'; readonly seq: number };
  readonly rollup?: 'sub' | 'all';
  readonly ttlMs?: number;
  /** All writes of its atomic batch. */
  batch?: readonly Write[];
  seq?: number;
  /** Its timestamp in ms, as first read. */
  time?: number | undefined;
  isRefused?: boolean;
}
export type Stored = Write & { readonly seq: number };

/** A purge, or the deletion of the message `only`. */
export interface Removal extends Span {
  readonly only?: number;
  readonly below?: number;
  readonly filter?: string;
  readonly keep?: number;
}

export interface Ack extends Span {
  readonly seq: number;
  /** `Moment.connections` of the delivery. */
  readonly connections: number;
}

/** A durable consumer. Its span is that of its creation. */
export interface Consumer extends Span {
  readonly config: {
    readonly ack_policy: 'explicit' | 'all';
    readonly filter_subject?: string;
    readonly max_deliver?: number;
  };
  readonly acks: Ack[];
  pulls?: number;
  /** The consumer's own sequence numbers of its deliveries, in the order of their arrival. */
  numbers?: number[];
  /** A request to create or update it has had no definite reply. */
  wasInterrupted?: boolean;
  deletion?: Span | undefined;
}

export interface Config {
  readonly name: string;
  /** The id of the request that set this configuration. */
  readonly description: string;
  readonly retention: 'limits' | 'interest' | 'workqueue';
  readonly num_replicas: number;
  readonly storage?: 'file' | 'memory';
  readonly discard?: 'old' | 'new';
  readonly max_msgs?: number;
  readonly max_msgs_per_subject?: number;
  readonly max_bytes?: number;
  readonly max_age?: number;
  readonly max_msg_size?: number;
  readonly first_seq?: number;
  readonly duplicate_window?: number;
}
type Limit = keyof Config & `max_${string}`;

/** When a read was sent and answered, and by way of which server. */
export interface Moment extends Span {
  readonly host: string;
  /** Changes whenever a server may have restarted. */
  readonly connections: number;
}

/** More than the subject, the headers and the record's frame of any message. */
export const OVERHEAD = 300;
export const NS_PER_MS = 1_000_000;

export const isConfirmed = ({ ended }: Span): boolean => ended < Infinity;
export function matches(filter: string | undefined, subject: string): boolean {
  if (filter === undefined || filter === subject) return true;
  // All subjects have two tokens, so both wildcards match whatever stands in their place.
  const tokens = subject.split('.');
  return filter
    .split('.')
    .every((token, i) => token === '*' || token === '>' || token === tokens[i]);
}
export const label = ({ id, seq }: Write): string => `${id} (sequence ${seq})`;

export const acksOf = ({ acks, config }: Consumer, seq: number): Ack[] =>
  acks.filter((ack) => (config.ack_policy === 'all' ? ack.seq >= seq : ack.seq === seq));

export const covers = ({ only, below = Infinity, filter }: Removal, one: Stored): boolean =>
  (only ?? one.seq) === one.seq && one.seq < below && matches(filter, one.subject);

export class History {
  readonly name: string;
  readonly isClustered: boolean;
  /** The creation and each update. */
  readonly configs: [Span & Config, ...(Span & Config)[]];
  readonly writes = new Map<string, Write>();
  readonly stored = new Map<number, Stored>();
  readonly removals: Removal[] = [];
  readonly consumers: Consumer[] = [];
  /** How often the client has sent its creation. */
  creations = 0;
  deletion: Span | undefined;
  /** A request to create, change or delete something may still be on its way. */
  hasOpenCommand = false;
  /** When it was last restored from a snapshot. */
  restoredAt = -Infinity;

  constructor(creation: Span & Config, isClustered: boolean) {
    this.name = creation.name;
    this.configs = [creation];
    this.isClustered = isClustered;
  }

  /** Every value that a limit may have had. 0 and -1 stand for no limit. */
  limits(name: Limit): number[] {
    return this.configs.map((config) => Math.max(0, config[name] ?? 0) || Infinity);
  }

  /** The first message among `wanted` that was confirmed before a read, and must outlast it. */
  owed(read: Span, wanted: (one: Stored) => boolean): Stored | undefined {
    return [...this.stored.values()].find(
      (one) => one.ended <= read.began && wanted(one) && !this.mayBeGone(one, read.ended),
    );
  }

  /** The writes that may be stored after it while it is there, and before the sequence `horizon`. */
  after(one: Stored, horizon = Infinity): Write[] {
    const isBarred = ({ expects, subject }: Write) =>
      expects && expects.seq < one.seq && (expects.of === 'stream' || subject === one.subject);
    return [...this.writes.values()].filter((write) =>
      write.seq === undefined
        ? !write.isRefused && !isBarred(write)
        : write.seq > one.seq && write.seq < horizon,
    );
  }

  /** Whether a limit permits its removal. */
  mayBeEvicted(one: Stored, now: number, later = this.after(one)): boolean {
    const least = (name: Limit) => Math.min(...this.limits(name));
    const evicts = this.configs[0].discard !== 'new' || new Set(this.limits('max_msgs')).size > 1;
    const bytes = [one, ...later].reduce((sum, { body }) => sum + body.length + OVERHEAD, 0);
    return (
      now - one.began >= Math.min(least('max_age') / NS_PER_MS, one.ttlMs ?? Infinity) ||
      (evicts && later.length >= least('max_msgs')) ||
      bytes >= least('max_bytes') ||
      later.filter(({ subject }) => subject === one.subject).length >= least('max_msgs_per_subject')
    );
  }

  /** Whether anything permits its removal. Writes from the sequence `horizon` on do not count, nor does `except`. */
  mayBeGone(one: Stored, now: number, horizon = Infinity, except?: Removal): boolean {
    if (this.deletion !== undefined || this.mayBeConsumed(one)) return true;
    const later = this.after(one, horizon);
    const laterOn = (filter?: string) => later.filter(({ subject }) => matches(filter, subject));
    return (
      this.mayBeEvicted(one, now, later) ||
      later.some(
        ({ rollup, subject }) => rollup === 'all' || (rollup && subject === one.subject),
      ) ||
      this.removals.some(
        (removal) =>
          removal !== except &&
          one.began < removal.ended &&
          covers(removal, one) &&
          laterOn(removal.filter).length >= (removal.keep ?? 0),
      )
    );
  }

  /** Whether a later message may be gone whose acknowledgement would have covered this one. */
  hasLaterRemoval({ config }: Consumer, one: Stored, now: number): boolean {
    return (
      config.ack_policy === 'all' &&
      [...this.stored.values()].some(
        (later) =>
          later.seq > one.seq &&
          matches(config.filter_subject, later.subject) &&
          this.mayBeGone(later, now),
      )
    );
  }

  readersOf({ subject }: Write): Consumer[] {
    return this.consumers.filter(({ config }) => matches(config.filter_subject, subject));
  }

  private mayBeConsumed(one: Stored): boolean {
    const { retention } = this.configs[0];
    if (retention === 'limits') return false;
    const isDone = (reader: Consumer) => acksOf(reader, one.seq).length > 0;
    if (retention === 'workqueue') return this.readersOf(one).some(isDone);
    return this.readersOf(one).every(
      (reader) =>
        isDone(reader) || reader.ended > one.began || reader.deletion || reader.config.max_deliver,
    );
  }
}
