/**
 * Rebuilds the store's history from what any member says. A value is written only once, so it
 * names the request behind its revision, and no search for an order is needed.
 */
import type { KeyValue, Reply, Request } from '../api.ts';
import { text } from '../codec.ts';
import { differingField } from './difference.ts';
import { perform, stepsOf, type State } from './model.ts';
import { OF_HISTORY, type Breach, type Rule } from './names.ts';

/** The source of a fact. Its text is made only for a breach. */
export type Witness = () => string;

export interface Told<Value> {
  readonly value: Value;
  readonly by: Witness;
}

export interface Call {
  readonly member: string;
  readonly method: string;
  readonly request: Request;
  readonly sentAt: number;
  /** The highest revision, and the highest confirmed compaction, when it was sent. */
  readonly floor: Told<number>;
  readonly compacted: number;
  /** By member: its latest linearizable reply when this was sent. It has applied all before that. */
  readonly served: ReadonlyMap<string, Call>;
  reply?: Reply;
  answeredAt?: number;
  /** The revision that it has made. */
  made?: Told<number>;
}

export const callText = ({ member, method, request }: Call): string =>
  `${method} ${text(request)} at ${member}`;

const AT_START: Witness = () => 'the empty store';

/** Members that have applied different transactions can break any of these. */
const NEED_ONE_HISTORY: ReadonlySet<Rule> = new Set([
  ...OF_HISTORY.filter((rule) => rule !== 'refused-write'),
  'correct-errors',
  'compaction',
  'equal-hashes',
  'lease-revoked',
  'watch-reliable',
  'watch-atomic',
  'watch-resumable',
  'watch-prev-kv',
  'watch-bookmarkable',
  'lease-replies',
]);

export class History {
  /** The time of the latest request or reply, in ms. */
  now = 0;
  latest: Told<number> = { value: 1, by: AT_START };
  readonly compaction = { requested: 0, confirmed: 0 };
  /** By value: the request that writes it. */
  readonly writers = new Map<string, Call>();
  /** The requests with `ignore_value`, which write a value again. */
  readonly rewrites: { readonly key: string | undefined; readonly call: Call }[] = [];
  /** The transactions that have no definite reply, or have failed on a read. */
  readonly unconfirmed = new Set<Call>();
  /** The first of each rule and key. */
  readonly breaches: Partial<Record<Rule, Breach[]>> = {};
  private unbounded: { readonly since: number; readonly bound: (revision: number) => void }[] = [];
  private readonly states = new Map<number, Told<State>>([[1, { value: [], by: AT_START }]]);
  private readonly authors = new Map<number, Call>();
  private readonly waiting = new Map<number, (() => void)[]>();
  /** By value: where it was seen, and why it must not exist. */
  private readonly shown = new Map<string, Witness>();
  private readonly refused = new Map<string, Breach>();

  get isBroken(): boolean {
    return OF_HISTORY.some((rule) => rule in this.breaches);
  }

  breach(rule: Rule, key: string, message: string): void {
    if (this.isBroken) return;
    const cause = NEED_ONE_HISTORY.has(rule) && [...this.unconfirmed].find(this.mayFailOnRead);
    if (cause) {
      const suspicion = `${callText(cause)} did not succeed, but may have taken effect`;
      return this.breach(
        'refused-write',
        'replies disagree after a Txn that reads an unavailable revision',
        `${suspicion}: ${message}`,
      );
    }
    const own = (this.breaches[rule] ??= []);
    if (!own.some((one) => one.key === key)) own.push({ key, message });
  }

  /** Whether a branch writes, and also reads a revision that is negative, or may be compacted or lie ahead. */
  private readonly mayFailOnRead = ({ request, floor }: Call): boolean => {
    const isUnavailable = ({ revision = 0 }: Request): boolean =>
      revision !== 0 && (revision < this.compaction.requested || revision > floor.value);
    return [stepsOf(request.success), stepsOf(request.failure)].some(
      (steps) =>
        steps.some(([name]) => name !== 'Range') && steps.some(([, one]) => isUnavailable(one)),
    );
  };

  readonly stateAt = (revision: number): State => this.states.get(revision)?.value ?? [];

  /** `revision 7 (by Put {…} at etcd-1)` */
  revisionText(revision: number): string {
    const author = this.authors.get(revision);
    return `revision ${revision}${author ? ` (by ${callText(author)})` : ''}`;
  }

  /** Runs a check as soon as the states of these revisions are known. */
  when(revisions: readonly number[], check: () => void): void {
    const missing = revisions.find((one) => !this.states.has(one));
    if (missing === undefined) return check();
    const others = this.waiting.get(missing) ?? [];
    this.waiting.set(missing, [...others, () => this.when(revisions, check)]);
  }

  /** Runs a check on the revisions from `first` until now, once a later request has shown the last. */
  untilNow(first: number, check: (revisions: readonly number[]) => void): void {
    const bound = (last: number): void => {
      const revisions = Array.from({ length: last - first + 1 }, (_, i) => first + i);
      if (revisions.length > 0) this.when(revisions, () => check(revisions));
    };
    this.unbounded.push({ since: this.now, bound });
  }

  seeLinearizable({ sentAt }: Call, revision: number): void {
    const due = this.unbounded.filter(({ since }) => since < sentAt);
    this.unbounded = this.unbounded.filter(({ since }) => since >= sentAt);
    for (const { bound } of due) bound(revision);
  }

  seeRevision(value: number, by: Witness): void {
    if (value > this.latest.value) this.latest = { value, by };
  }

  seeState(revision: number, state: State, by: Witness): void {
    const known = this.states.get(revision);
    if (known === undefined) {
      this.states.set(revision, { value: state, by });
      for (const check of this.waiting.get(revision)?.splice(0) ?? []) check();
    } else if (text(known.value) !== text(state)) {
      const only = (own: State, other: State) =>
        text(own.filter((kv) => !text(other).includes(text(kv))));
      this.breach(
        'one-history',
        `a revision has two states that differ in ${differingField(state, known.value, 'keys')}`,
        `${this.revisionText(revision)} has ${only(known.value, state)} according to ${known.by()}, ` +
          `but ${only(state, known.value)} according to ${by()}`,
      );
    }
  }

  seeKeys(kvs: readonly KeyValue[], by: Witness): void {
    // A refused write shifts all later revisions, so it is looked for first.
    for (const { value = '' } of kvs) {
      if (!this.shown.has(value)) this.shown.set(value, by);
      this.checkRefusal(value);
    }
    for (const kv of kvs) {
      const writer = this.writers.get(kv.value ?? '');
      const mayBeRewritten = this.rewrites.some(
        ({ key, call: { made, floor } }) =>
          key === kv.key && (made ? made.value === kv.mod_revision : floor.value < kv.mod_revision),
      );
      if (writer && mayBeRewritten) continue;
      if (writer) this.seeWrite(writer, kv.mod_revision, by);
      else if (kv.value)
        this.breach(
          'no-invented-change',
          'a value',
          `no request wrote ${text(kv)}, which ${by()} shows`,
        );
    }
  }

  refuse(value: string, why: Breach): void {
    this.refused.set(value, why);
    this.checkRefusal(value);
  }

  private checkRefusal(value: string): void {
    const [writer, why, by] = [
      this.writers.get(value),
      this.refused.get(value),
      this.shown.get(value),
    ];
    if (writer && why && by)
      this.breach(
        'refused-write',
        why.key,
        `${by()} shows ${text(value)}, although ${callText(writer)} ${why.message}`,
      );
  }

  seeWrite(call: Call, revision: number, by: Witness): void {
    const { made, floor } = call;
    if (made?.value === revision) return;
    const claim = () => `${callText(call)} made revision ${revision} according to ${by()}`;
    const other = this.authors.get(revision);
    if (made)
      this.breach(
        'one-history',
        'a request has two revisions',
        `${claim()}, but ${made.value} according to ${made.by()}`,
      );
    if (revision <= floor.value) this.breachFloor(call, 'a write reuses a revision', claim());
    if (other)
      this.breach(
        'one-history',
        'a revision has two requests',
        `${claim()}, but ${callText(other)} did according to ${other.made?.by()}`,
      );
    call.made = { value: revision, by };
    this.authors.set(revision, call);
    this.seeRevision(revision, by);
    this.when([revision - 1], () =>
      this.seeState(revision, perform(call, revision - 1, this.stateAt).state, by),
    );
  }

  breachFloor({ floor }: Call, key: string, claim: string): void {
    const before = `${floor.by()} had shown ${this.revisionText(floor.value)}`;
    this.breach('revisions-grow', key, `${claim}; before it was sent, ${before}`);
  }
}
