/** The random parts of requests. */
import { observe } from 'schism/observe';
import { ALL, TARGETS, type Compare, type Op, type Request } from './api.ts';
import { history, members } from './cluster.ts';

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

const KEYS = 'abcdefgh'.slice(0, uses('many-keys') ? 8 : 3).split('');
const HAS = {
  largeValues: uses('large-values', 0.25),
  deadlines: uses('short-deadlines', 0.25),
  oldReadsInTxn: uses('old-reads-in-txn'),
};

export const leases: number[] = [];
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

  member(): string {
    return this.of(members);
  }

  deadline(): number | undefined {
    return HAS.deadlines ? this.oneIn(4, 1 + this.below(20)) : undefined;
  }

  lease(): number | undefined {
    return this.of(leases.slice(-3));
  }

  /** One that has existed, most often near an end of the history that is kept. */
  revision(): number {
    const [first, last] = [history.compaction.requested, history.latest.value];
    const between = first + this.below(last - first);
    return Math.max(1, this.of([first - 1, first, between, last - this.below(4), last]));
  }

  /** It may also lie ahead. */
  anyRevision(): number {
    return this.oneIn(6, history.latest.value + 1 + this.below(5)) ?? this.revision();
  }

  keys(widest: Request = ALL): Request {
    const key = this.of(KEYS);
    return this.of([{ key }, { key }, { key, range_end: ALL.range_end }, widest]);
  }

  range(revision?: number): Request {
    const option = this.of<Request>([
      { limit: 2 },
      { limit: 2, sort_order: 'DESCEND' },
      { keys_only: true },
      { count_only: true },
    ]);
    return { ...this.keys(), revision, ...this.oneIn(3, option) };
  }

  put(key = this.of(KEYS)): Request {
    const padding = HAS.largeValues ? this.of([0, 900, 3000]) : 0;
    const lease = this.oneIn(12, { ignore_lease: true }) ?? { lease: this.oneIn(4, this.lease()) };
    return {
      key,
      value: `v${++values}${'_'.repeat(padding)}`,
      ...lease,
      prev_kv: this.oneIn(3, true),
    };
  }

  private compare(): Compare {
    const [key, target] = [this.of(KEYS), this.of(Object.keys(TARGETS) as Compare['target'][])];
    const known = history.stateAt(history.latest.value).find((kv) => kv.key === key);
    const result = this.of(['EQUAL', 'EQUAL', 'EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL']);
    return {
      result,
      target,
      key,
      [TARGETS[target]]: known?.[TARGETS[target]] ?? (target === 'VALUE' ? 'v' : 0),
    };
  }

  txn(keys: readonly string[] = KEYS): Request {
    const success = this.branch(keys);
    return this.below(2) === 0
      ? { success }
      : { compare: [this.compare()], success, failure: this.branch(keys) };
  }

  /** It may change a key only once. If it deletes it also puts, so that a value identifies it. */
  private branch(keys: readonly string[]): Op<Request>[] {
    const free = [...keys];
    const take = () => free.splice(this.below(free.length), 1)[0];
    const read = () => ({
      Range: this.range(HAS.oldReadsInTxn ? this.oneIn(2, this.revision()) : undefined),
    });
    const writes = this.below(5) > 0;
    const ops: Op<Request>[] = [writes ? { Put: this.put(take()) } : read()];
    const makers: (() => Op<Request>)[] = [
      read,
      read,
      () => ({ Put: this.put(take()) }),
      () => ({ DeleteRange: { key: take(), prev_kv: this.oneIn(3, true) } }),
    ];
    if (keys === KEYS) makers.push(() => ({ Txn: this.txn(free.splice(0)) }));
    for (let more = this.below(3); more > 0; more--)
      ops.splice(
        this.below(ops.length + 1),
        0,
        writes && free.length > 0 ? this.of(makers)() : read(),
      );
    return ops;
  }

  watch(): Request {
    return {
      ...this.keys(),
      start_revision: this.below(4) > 0 ? this.anyRevision() : undefined,
      progress_notify: this.oneIn(3, true),
      filters: this.oneIn(6, [this.of(['NOPUT', 'NODELETE'])]),
      prev_kv: this.oneIn(2, true),
    };
  }
}
