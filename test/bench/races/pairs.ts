/** The pairs. Each is one file in `programs`, which has both versions, and one row here. */
import type { Symptom } from './workload.ts';

type Kind = 'lock gap' | 'lock order' | 'lost wake-up' | 'early reply' | 'two files';
type Row = readonly [file: string, kind: Kind, symptom: Symptom, verbs: string];

export interface Pair {
  readonly set: string;
  readonly file: string;
  readonly kind: Kind;
  /** The intended failure. No other counts as found. */
  readonly symptom: Symptom;
  /** One for each connection. */
  readonly verbs: readonly string[];
  readonly needsKills: boolean;
}

/** Each set is reported apart. */
const sets: Readonly<Record<string, readonly Row[]>> = {
  first: [
    ['sessions.go', 'lock gap', 'duplicate', 'open open open'],
    ['seats.rs', 'lock gap', 'duplicate', 'book book book'],
    ['coupons.py', 'lock gap', 'duplicate', 'redeem redeem redeem'],
    ['broker.go', 'lock order', 'hang', 'publish rejoin publish'],
    ['cache.rs', 'lock order', 'hang', 'put evict put'],
    ['bank.c', 'lock order', 'hang', 'pay refund pay'],
    ['batcher.go', 'lost wake-up', 'hang', 'submit submit submit'],
    ['pool.c', 'lost wake-up', 'hang', 'submit submit submit'],
    ['journal.rs', 'early reply', 'duplicate', 'append append'],
    ['orders.py', 'early reply', 'duplicate', 'order order'],
    ['blobs.c', 'two files', 'damaged', 'put put'],
    ['sequence.py', 'two files', 'duplicate', 'take take'],
  ],
  second: [
    ['leases.go', 'lock gap', 'duplicate', 'acquire acquire acquire'],
    ['tickets.rs', 'lock gap', 'duplicate', 'take take take'],
    ['routes.go', 'lock order', 'hang', 'resolve reload resolve'],
    ['catalog.c', 'lock order', 'hang', 'query migrate query'],
    ['logger.py', 'lock order', 'hang', 'status resize status'],
    ['promise.rs', 'lost wake-up', 'hang', 'render render render'],
    ['reactor.c', 'lost wake-up', 'hang', 'post post post'],
    ['mailer.py', 'lost wake-up', 'hang', 'send send send'],
    ['commits.go', 'early reply', 'duplicate', 'commit commit commit'],
    ['ranges.c', 'early reply', 'duplicate', 'take take take'],
    ['tables.rs', 'two files', 'damaged', 'set set'],
    ['keypair.py', 'two files', 'damaged', 'renew renew'],
  ],
};

export const pairs: readonly Pair[] = Object.entries(sets).flatMap(([set, rows]) =>
  rows.map(([file, kind, symptom, verbs]) => {
    const needsKills = kind === 'early reply' || kind === 'two files';
    return { set, file, kind, symptom, verbs: verbs.split(' '), needsKills };
  }),
);
