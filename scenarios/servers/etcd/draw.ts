/** The random parts of requests. */
import { observe } from 'schism/observe';
import { ALL, HIGHEST, MAX_TXN_OPS, NO_END, TARGETS } from './api.ts';
import type { Compare, LeaseId, Op, Request } from './api.ts';
import { covers } from './checks/model.ts';
import { ENTRY_OVERHEAD } from './checks/sizes.ts';
import { history, maxRequestBytes, members } from './cluster.ts';
import { encode } from './codec.ts';

const [only, without] = ['ONLY', 'WITHOUT'].map((name) => process.env[name]?.match(/[\w-]+/g));
const features: string[] = [];

/** Whether this run uses a feature. With fewer in a run, each of them goes deeper. */
export function uses(name: string, share = 0.5): boolean {
  features.push(name);
  return only?.includes(name) ?? (Math.random() < share && !without?.includes(name));
}

/** Call it after the last `uses`. The rules throw it: an error here would count as a violation. */
export function refuseUnknownFeatures(): void {
  const unknown = [...(only ?? []), ...(without ?? [])].find((name) => !features.includes(name));
  observe({
    mistake:
      unknown !== undefined &&
      `ONLY or WITHOUT has ${unknown}; expected some of ${features.join(', ')}`,
  });
}

/** The lowest key, neighbours, prefixes of each other, bytes that are no UTF-8, and a long key. */
const ODD_KEYS = ['a', 'a\0', '\xff', '\0', 'a\xff', 'b', '\xff\xff', `b${'_'.repeat(300)}`];
const PLAIN_KEYS = 'abcdefgh'.split('');
const KEYS = (uses('odd-keys', 0.3) ? ODD_KEYS : PLAIN_KEYS).slice(0, uses('many-keys') ? 8 : 3);
const HAS = {
  largeValues: uses('large-values', 0.25),
  deadlines: uses('short-deadlines', 0.25),
  oldReadsInTxn: uses('old-reads-in-txn', 0.3),
  boundaries: uses('boundaries', 0.6),
};
const NEVER_GRANTED = 404;
const REVISION_FILTERS = [
  'min_mod_revision',
  'max_mod_revision',
  'min_create_revision',
  'max_create_revision',
] as const;

/** The end of the range of all keys that begin with `prefix`. */
function endOfPrefix(prefix: string): string {
  const stem = prefix.replace(/\xff+$/, '');
  if (stem === '') return NO_END;
  return stem.slice(0, -1) + String.fromCharCode(stem.charCodeAt(stem.length - 1) + 1);
}

export const leases: LeaseId[] = [];
let values = 0;

/** Each operation has its own generator, so that it stays the same when a shrink removes others. */
export class Draw {
  private state = 1 + Math.floor(Math.random() * 0x7fff_fffe);

  below(bound: number): number {
    this.state = (this.state * 48_271) % 0x7fff_ffff;
    return Math.floor((this.state / 0x7fff_ffff) * bound);
  }

  of<const Value>(choices: readonly Value[]): Value {
    return choices[this.below(choices.length)] as Value;
  }

  oneIn<const Value>(times: number, value: Value): Value | undefined {
    return this.below(times) === 0 ? value : undefined;
  }

  /** Now and then one of these boundary values, in the runs that have them. */
  boundary<const Value>(choices: readonly Value[], times = 5): Value | undefined {
    return HAS.boundaries ? this.oneIn(times, this.of(choices)) : undefined;
  }

  member(): string {
    return this.of(members);
  }

  deadline(): number | undefined {
    return HAS.deadlines ? this.oneIn(4, 1 + this.below(20)) : undefined;
  }

  lease(): LeaseId | undefined {
    return this.boundary([0, NEVER_GRANTED], 10) ?? this.of(leases.slice(-3));
  }

  /** Most often one that is near an end of the history that is kept. */
  revision(): number {
    const last = history.latest.value;
    const first = Math.min(history.compaction.requested, last);
    const between = first + this.below(last - first);
    return (
      this.boundary([-1, 0, 1, first + 1, last + 1, HIGHEST]) ??
      Math.max(1, this.of([first - 1, first, between, last - this.below(4), last]))
    );
  }

  /** It lies ahead more often. */
  anyRevision(): number {
    return this.oneIn(6, history.latest.value + 1 + this.below(5)) ?? this.revision();
  }

  /** A range that ends at or before its first key is empty. */
  keys(widest: Request = ALL): Pick<Request, 'key' | 'range_end'> {
    const key = this.of(KEYS);
    const end = this.boundary([key, `${key}\0`, endOfPrefix(key), this.of(KEYS)]);
    if (end !== undefined) return { key, range_end: end };
    return this.of([{ key }, { key }, { key, range_end: this.of(['z', NO_END]) }, widest]);
  }

  range(revision?: number): Request {
    const plain = { ...this.keys(), revision };
    if (this.below(2) === 0) return plain;
    const count = history.stateAt(history.latest.value).filter((kv) => covers(plain, kv)).length;
    const limit = this.boundary([-1, count - 1, count, HIGHEST]) ?? this.of([0, 1, 2]);
    const order = this.oneIn(2, this.of(['ASCEND', 'DESCEND']));
    const target = this.of([undefined, 'VERSION', 'CREATE', 'MOD', 'VALUE']);
    const filters = REVISION_FILTERS.filter(() => this.below(6) === 0);
    return {
      ...plain,
      limit,
      sort_order: order,
      // The reference does not say which keys a limit keeps if there is a target but no order.
      sort_target: order || limit === 0 ? target : undefined,
      keys_only: this.oneIn(4, true),
      count_only: this.oneIn(5, true),
      ...Object.fromEntries(filters.map((name) => [name, Math.max(0, this.revision())])),
    };
  }

  /** No other request writes it. */
  value(): string {
    const padding = HAS.largeValues ? this.of([0, 900, 4096]) : 0;
    return `v${++values}${this.boundary(['\0', '\xff'], 20) ?? ''}${'_'.repeat(padding)}`;
  }

  put(key = this.of(KEYS)): Request {
    const value = this.boundary([{ value: '' }, { ignore_value: true }], 8) ?? {
      value: this.value(),
    };
    const lease = this.oneIn(12, { ignore_lease: true }) ?? { lease: this.oneIn(4, this.lease()) };
    return { key, ...value, ...lease, prev_kv: this.oneIn(3, true) };
  }

  private compare(): Compare {
    const keys = this.oneIn(3, this.keys()) ?? { key: this.of(KEYS) };
    const target = this.of(Object.keys(TARGETS) as Compare['target'][]);
    const field = TARGETS[target];
    const known = history.stateAt(history.latest.value).find((kv) => covers(keys, kv))?.[field];
    const result = this.of(['EQUAL', 'EQUAL', 'EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL']);
    const operand =
      target === 'VALUE'
        ? (this.boundary(['', '\xff']) ?? known ?? '')
        : (this.boundary([-1, 0, 1, target === 'LEASE' ? NEVER_GRANTED : HIGHEST]) ?? known ?? 0);
    return { result, target, ...keys, [field]: operand };
  }

  txn(keys: readonly string[] = KEYS): Request {
    const success = this.branch(keys);
    if (this.below(2) === 0) return { success };
    const compare = Array.from({ length: this.boundary([0, 2, 3], 3) ?? 1 }, () => this.compare());
    return { compare, success, failure: this.branch(keys) };
  }

  /** It changes only these keys. Deletions may overlap each other, but nothing may overlap a put. */
  private branch(keys: readonly string[]): Op<Request>[] {
    const untouched = new Set(keys);
    const deletable = new Set(keys);
    const reserve = (key: string): string => {
      untouched.delete(key);
      deletable.delete(key);
      return key;
    };
    const read = (): Op<Request> => {
      const revision = HAS.oldReadsInTxn ? this.oneIn(2, this.revision()) : undefined;
      return { Range: { ...this.range(revision), serializable: this.oneIn(6, true) } };
    };
    const put = (): Op<Request> =>
      untouched.size > 0 ? { Put: this.put(reserve(this.of([...untouched]))) } : read();
    const remove = (): Op<Request> => {
      const range = this.keys();
      const covered = KEYS.filter((key) => covers(range, { key }));
      if (!covered.every((key) => deletable.has(key))) return put();
      for (const key of covered) untouched.delete(key);
      return { DeleteRange: { ...range, prev_kv: this.oneIn(2, true) } };
    };
    const nest = (): Op<Request> =>
      keys === KEYS ? { Txn: this.txn([...untouched].map(reserve)) } : read();
    const makers = this.oneIn(5, [read]) ?? [read, read, put, put, put, remove, remove, nest];
    const length = this.boundary([0, 6], 8) ?? 1 + this.below(3);
    return Array.from({ length }, () => this.of(makers)());
  }

  /** A method and a request that lies just within, or just beyond, what etcd accepts. */
  borderline(): readonly [string, Request] {
    const key = this.of(KEYS);
    const Put = { key, value: this.value() };
    const reads = Array.from({ length: MAX_TXN_OPS - this.below(2) }, () => ({
      Range: { key: 'none' },
    }));
    const compare = Array.from({ length: reads.length + 1 }, (): Compare => ({
      result: 'LESS',
      target: 'MOD',
      key,
    }));
    return this.of<readonly [string, Request]>([
      [this.of(['Range', 'DeleteRange']), { key: '', range_end: this.oneIn(2, NO_END) }],
      ['Put', { ...Put, key: '' }],
      ['Put', { ...Put, ignore_value: true }],
      ['Put', { ...Put, ignore_lease: true, lease: NEVER_GRANTED }],
      ['Txn', { success: [{ Put }, { Put: { key } }] }],
      ['Txn', { success: [{ Put }, { DeleteRange: { key } }] }],
      ['Txn', { success: [{ Put }, ...reads] }],
      ['Txn', { success: [{ Put }], failure: [{ Put: { key } }, ...reads] }],
      ['Txn', { compare, failure: [{ Put }] }],
      ['Txn', { success: [{ Txn: { success: reads } }] }],
      ['Put', this.atSizeLimit(Put)],
    ]);
  }

  private atSizeLimit({ key, value = '' }: Request): Request {
    if (maxRequestBytes === Infinity) return { key, value };
    const padded = value.padEnd(maxRequestBytes, '_');
    const excess = encode('Put', { key, value: padded }).length - maxRequestBytes;
    return { key, value: padded.slice(0, this.of([1, -ENTRY_OVERHEAD]) - excess) };
  }

  watch(): Request {
    return {
      ...this.keys(),
      start_revision: this.below(4) > 0 ? this.anyRevision() : undefined,
      progress_notify: this.oneIn(3, true),
      filters:
        this.boundary([['NOPUT', 'NODELETE']], 20) ??
        this.oneIn(6, [this.of(['NOPUT', 'NODELETE'])]),
      prev_kv: this.oneIn(2, true),
      watch_id: this.boundary([1, 2, HIGHEST], 3),
      fragment: this.oneIn(4, true),
    };
  }
}
