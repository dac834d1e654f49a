/**
 * Rebuilds the store's history from what any member says. Every value is written once, so a key
 * names the request behind its revision, and no search for an order is needed.
 */
import type { KeyValue, Reply, Request } from '../api.ts';
import { text } from '../codec.ts';
import { perform, type State } from './model.ts';
import { OF_HISTORY, type Rule } from './names.ts';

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
  reply?: Reply;
  /** The revision that it has made. */
  made?: Told<number>;
}

export const callText = ({ member, method, request }: Call): string =>
  `${method} ${text(request)} at ${member}`;

const AT_START: Witness = () => 'the empty store';

export class History {
  /** The time of the latest request or reply, in ms. */
  now = 0;
  latest: Told<number> = { value: 1, by: AT_START };
  readonly compaction = { requested: 0, confirmed: 0 };
  /** By value: the request that writes it. */
  readonly writers = new Map<string, Call>();
  /** The first of each rule. */
  readonly breaches: Partial<Record<Rule, string>> = {};
  private readonly states = new Map<number, Told<State>>([[1, { value: [], by: AT_START }]]);
  private readonly authors = new Map<number, Call>();
  private readonly waiting = new Map<number, (() => void)[]>();
  /** By value: where it was seen, and why it must not exist. */
  private readonly shown = new Map<string, Witness>();
  private readonly refused = new Map<string, string>();

  get isBroken(): boolean {
    return OF_HISTORY.some((rule) => rule in this.breaches);
  }

  breach(rule: Rule, message: string): void {
    if (!this.isBroken) this.breaches[rule] ??= message;
  }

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
      if (writer) this.seeWrite(writer, kv.mod_revision, by);
      else if (kv.value)
        this.breach('no-invented-change', `no request wrote ${text(kv)}, which ${by()} shows`);
    }
  }

  refuse(value: string, why: string): void {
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
        `${by()} shows ${text(value)}, although ${callText(writer)} ${why}`,
      );
  }

  seeWrite(call: Call, revision: number, by: Witness): void {
    const { made, floor } = call;
    if (made?.value === revision) return;
    const claim = () => `${callText(call)} made revision ${revision} according to ${by()}`;
    const other = this.authors.get(revision);
    if (made) this.breach('one-history', `${claim()}, but ${made.value} according to ${made.by()}`);
    if (revision <= floor.value) this.breachFloor(call, claim());
    if (other)
      this.breach(
        'one-history',
        `${claim()}, but ${callText(other)} did according to ${other.made?.by()}`,
      );
    call.made = { value: revision, by };
    this.authors.set(revision, call);
    this.seeRevision(revision, by);
    this.when([revision - 1], () =>
      this.seeState(revision, perform(call, revision - 1, this.stateAt).state, by),
    );
  }

  breachFloor({ floor }: Call, claim: string): void {
    const before = `${floor.by()} had shown ${this.revisionText(floor.value)}`;
    this.breach('revisions-grow', `${claim}; before it was sent, ${before}`);
  }
}
