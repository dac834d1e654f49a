/** Shows every request and reply to the checks. It has no clock or network of its own. */
import type { Reply, Request } from '../api.ts';
import { text } from '../codec.ts';
import { History, type Call, type Witness } from './history.ts';
import { keysAnswered, keysAsked, keysFailed } from './keys.ts';
import { Leases } from './leases.ts';
import { covers } from './model.ts';
import type { LIVENESS } from './names.ts';
import { Operator } from './operator.ts';
import { Watch } from './watch.ts';

const FOR_KEYS = new Set(['Range', 'Put', 'DeleteRange', 'Txn']);
const SERVES_MS = 1500;

export class Judge {
  readonly history = new History();
  readonly leases = new Leases(this.history);
  private readonly operator = new Operator(this.history);
  private readonly deletes: Call[] = [];
  private readonly watches: { readonly member: string; readonly watch: Watch; due: number }[] = [];
  /** By member: its last reply that needed a quorum. */
  private readonly servedAt = new Map<string, number>();

  asked(member: string, method: string, request: Request): Call {
    const { now: sentAt, latest: floor, compaction } = this.history;
    const call = { member, method, request, sentAt, floor, compacted: compaction.confirmed };
    if (FOR_KEYS.has(method)) keysAsked(this.history, call);
    if (method === 'DeleteRange') this.deletes.push(call);
    this.leases.asked(call);
    this.operator.asked(call);
    return call;
  }

  answered(call: Call, reply: Reply): void {
    call.reply = reply;
    if (FOR_KEYS.has(call.method)) {
      keysAnswered(this.history, call, reply);
      if (!call.request.serializable) this.servedAt.set(call.member, this.history.now);
    }
    this.leases.answered(call, reply);
    this.operator.answered(call, reply);
  }

  failed(call: Call, error: string): void {
    if (FOR_KEYS.has(call.method)) keysFailed(this.history, call, error);
    if (error.includes('lease not found')) this.leases.notFound(call, call.request.lease);
  }

  watch(member: string, request: Request): Watch {
    const watch = new Watch(this.history, member, request, this.seeDeletion.bind(this));
    this.watches.push({ member, watch, due: 0 });
    return watch;
  }

  /** A revision without a put comes from a DeleteRange, or from the end of a lease. */
  private seeDeletion(revision: number, keys: readonly string[], by: Witness): void {
    const [{ history }, { now }] = [this, this.history];
    history.seeRevision(revision, by);
    history.when([revision - 1], () => {
      const before = history.stateAt(revision - 1);
      const gone = before.filter(({ key }) => keys.includes(key));
      history.seeState(
        revision,
        before.filter((kv) => !gone.includes(kv)),
        by,
      );
      const explains = ({ request, floor, reply }: Call) =>
        (reply
          ? Boolean(reply.deleted) && reply.header?.revision === revision
          : floor.value < revision) &&
        before.every((kv) => covers(request, kv) === gone.includes(kv));
      if (this.deletes.some(explains)) return;
      const [lease, what] = [gone[0]?.lease, () => `${by()} shows the deletion of ${text(gone)}`];
      if (lease && before.every((kv) => (kv.lease === lease) === gone.includes(kv)))
        this.leases.ended(lease, now, what);
      else
        history.breach(
          'no-invented-change',
          `${what()} at revision ${revision}, which no request or lease explains`,
        );
    });
  }

  /** What these members still owe. A watch has the time from one call of this to the next. */
  pending(members: readonly string[]): Record<(typeof LIVENESS)[number], string | null> {
    const { now, latest, isBroken } = this.history;
    const silent = members.filter((one) => now - (this.servedAt.get(one) ?? 0) > SERVES_MS);
    const [lag = null] = this.watches.flatMap(
      ({ member, watch, due }) => (members.includes(member) && watch.lag(due)) || [],
    );
    for (const one of this.watches) one.due = latest.value;
    const isExcused = isBroken || silent.length > 0;
    return {
      'members-serve':
        silent.length > 0 && !isBroken ? `no linearizable reply from ${silent.join(', ')}` : null,
      'watches-catch-up': isExcused ? null : lag,
      'leases-expire': isExcused ? null : this.leases.overdue(),
    };
  }
}
