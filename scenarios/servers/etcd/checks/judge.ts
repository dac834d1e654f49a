/** Shows every request and reply to the checks. It has no clock or network of its own. */
import type { Reply, Request } from '../api.ts';
import { text } from '../codec.ts';
import { Headers } from './headers.ts';
import { History, type Call, type Witness } from './history.ts';
import { keysAnswered, keysAsked, keysFailed } from './keys.ts';
import { Leases } from './leases.ts';
import { Members } from './members.ts';
import { hasChanged, isSerializable, perform } from './model.ts';
import type { Breach, LIVENESS } from './names.ts';
import { Operator } from './operator.ts';
import { checkSize } from './sizes.ts';
import { WatchStream } from './watch-stream.ts';
import { Watch } from './watch.ts';

const FOR_KEYS = new Set(['Range', 'Put', 'DeleteRange', 'Txn']);
const SERVES_MS = 1500;

export class Judge {
  readonly history = new History();
  readonly leases: Leases;
  readonly operator: Operator;
  private readonly headers = new Headers(this.history);
  private readonly members = new Members(this.history);
  private readonly deletes: Call[] = [];
  private readonly watches: { readonly member: string; readonly watch: Watch; due: number }[] = [];
  /** By member: its last reply that needed a quorum. */
  private served: ReadonlyMap<string, Call> = new Map();
  private readonly maxRequestBytes: number;

  constructor(members: readonly string[], maxRequestBytes: number) {
    this.maxRequestBytes = maxRequestBytes;
    this.operator = new Operator(this.history, members);
    this.leases = new Leases(this.history, members);
  }

  asked(member: string, method: string, request: Request): Call {
    const { now: sentAt, latest: floor, compaction } = this.history;
    const call = {
      member,
      method,
      request,
      sentAt,
      floor,
      compacted: compaction.confirmed,
      served: this.served,
    };
    if (FOR_KEYS.has(method)) keysAsked(this.history, call);
    if (method === 'DeleteRange' || method === 'Txn') this.deletes.push(call);
    this.leases.asked(call);
    this.operator.asked(call);
    this.members.asked(call);
    return call;
  }

  answered(call: Call, reply: Reply): void {
    call.reply = reply;
    call.answeredAt = this.history.now;
    if (FOR_KEYS.has(call.method)) {
      keysAnswered(this.history, call, reply);
      if (!isSerializable(call.method, call.request))
        this.served = new Map(this.served).set(call.member, call);
    }
    checkSize(this.history, call, null, this.maxRequestBytes);
    this.headers.answered(call, reply);
    this.leases.answered(call, reply);
    this.operator.answered(call, reply);
    if (call.method.startsWith('Member')) this.members.answered(call, reply);
  }

  failed(call: Call, error: string): void {
    if (FOR_KEYS.has(call.method)) keysFailed(this.history, call, error);
    checkSize(this.history, call, error, this.maxRequestBytes);
    this.leases.failed(call, error);
    this.operator.failed(call, error);
  }

  watch(member: string, requests: readonly Request[]): WatchStream {
    const floor = this.served.get(member)?.reply?.header?.revision ?? 0;
    const all = requests.map(
      (request) => new Watch(this.history, member, request, floor, this.seeDeletion.bind(this)),
    );
    for (const watch of all) this.watches.push({ member, watch, due: 0 });
    return new WatchStream(this.history, this.headers, member, all);
  }

  /** A revision without a put comes from a request that deletes, or from the end of a lease. */
  private seeDeletion(revision: number, keys: readonly string[], by: Witness): void {
    const [{ history }, { now }] = [this, this.history];
    history.seeRevision(revision, by);
    history.when([revision - 1], () => {
      const before = history.stateAt(revision - 1);
      const gone = before.filter(({ key }) => keys.includes(key));
      const after = before.filter((kv) => !gone.includes(kv));
      history.seeState(revision, after, by);
      const explains = (call: Call): boolean =>
        (call.reply
          ? hasChanged(call.method, call.reply) && call.reply.header?.revision === revision
          : call.floor.value < revision) &&
        text(perform(call, revision - 1, history.stateAt).state) === text(after);
      if (this.deletes.some(explains)) return;
      const [lease, what] = [gone[0]?.lease, () => `${by()} shows the deletion of ${text(gone)}`];
      if (lease && before.every((kv) => (kv.lease === lease) === gone.includes(kv)))
        this.leases.ended(lease, now, what);
      else
        history.breach(
          'no-invented-change',
          'a deletion',
          `${what()} at revision ${revision}, which no request or lease explains`,
        );
    });
  }

  /** What these members still owe. A watch has the time from one call of this to the next. */
  pending(members: readonly string[]): Record<(typeof LIVENESS)[number], Breach | null> {
    const { now, latest, isBroken } = this.history;
    const silent = members.filter(
      (one) => now - (this.served.get(one)?.answeredAt ?? 0) > SERVES_MS,
    );
    const [lag = null] = this.watches.flatMap(
      ({ member, watch, due }) => (members.includes(member) && watch.lag(due)) || [],
    );
    for (const one of this.watches) one.due = latest.value;
    const isExcused = isBroken || silent.length > 0;
    return {
      'members-serve':
        silent.length > 0 && !isBroken
          ? {
              key: silent.length < members.length ? 'some members' : 'all members',
              message: `no linearizable reply from ${silent.join(', ')}`,
            }
          : null,
      'watches-catch-up': isExcused ? null : lag,
      'leases-expire': isExcused ? null : this.leases.overdue(),
    };
  }
}
