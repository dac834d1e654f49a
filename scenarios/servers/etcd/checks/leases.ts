/** A lease lasts as long as its last renewal promised, and takes its keys with it. */
import { MAX_TTL, type LeaseId, type Reply } from '../api.ts';
import { text } from '../codec.ts';
import { callText, type Call, type History, type Told, type Witness } from './history.ts';
import { partsOf, performedParts } from './model.ts';
import type { Breach } from './names.ts';

/** One whose grant was confirmed. */
interface Lease {
  readonly id: LeaseId;
  readonly grantedAt: number;
  readonly ttl: number;
  readonly term: number;
  /** Counted from the request, because the server's timer cannot have begun sooner. */
  promise?: Told<number>;
  /** When the client first saw that its keys were deleted. */
  end?: Told<number>;
  mayBeRevoked?: boolean;
  /** The first confirmed revocation. */
  revocation?: Call;
  /** A second grant of its ID has not been refused, so the ID may stand for a new lease. */
  mayBeReused?: boolean;
  lastUsedAt: number;
}

/** A leader looks for expired leases twice a second. */
const LATE_MS = 1000;
/** A new leader adds its election timeout to each lease, and etcd allows none above this. */
const MAX_ELECTION_SECONDS = 50;
/** The leader answers these from its memory. */
const UNLOGGED = new Set(['LeaseKeepAlive', 'LeaseTimeToLive']);
const REFUSED_CHANGE = /can only promote|member not found|already exist|too many learner/;

export class Leases {
  private readonly history: History;
  private readonly members: readonly string[];
  private readonly all = new Map<LeaseId | undefined, Lease>();
  private readonly openGrants = new Set<Call>();
  private readonly openChanges = new Set<Call>();
  /** By query: until when its lease had been promised when it was sent. */
  private readonly promised = new WeakMap<Call, Told<number>>();
  /** Only the next reply of a quorum shows whether the leader that answered these was still one. */
  private readonly awaitingQuorum = new Map<Call, () => void>();
  private haveChangesOverlapped = false;
  /** The highest of all replies. */
  private term = 0;

  constructor(history: History, members: readonly string[]) {
    this.history = history;
    this.members = members;
  }

  asked(call: Call): void {
    const { method, request, sentAt } = call;
    if (method.startsWith('Member') && method !== 'MemberList') {
      this.haveChangesOverlapped ||= this.openChanges.size > 0;
      this.openChanges.add(call);
    }
    const lease = this.all.get(request.ID);
    if (!lease && method === 'LeaseGrant') this.openGrants.add(call);
    if (lease && method === 'LeaseGrant') lease.mayBeReused = true;
    if (lease && method === 'LeaseKeepAlive') lease.lastUsedAt = sentAt;
    if (lease?.promise && method === 'LeaseTimeToLive') this.promised.set(call, lease.promise);
    if (lease && method === 'LeaseRevoke') lease.mayBeRevoked = true;
  }

  answered(call: Call, reply: Reply): void {
    const { method, request } = call;
    this.openChanges.delete(call);
    this.term = Math.max(this.term, reply.header?.raft_term ?? 0);
    if (method === 'Range' && !request.serializable) this.seeQuorum(call);
    if (method === 'Range') this.checkRead(call, reply);
    for (const { lease } of performedParts(request, reply)) if (lease) this.found(call, lease);
    if (method === 'LeaseGrant') this.granted(call, reply);
    if (method === 'LeaseLeases') this.checkList(call, reply);
    if (UNLOGGED.has(method)) this.checkTime(call, reply);
    if (method === 'LeaseRevoke') {
      const lease = this.found(call, request.ID);
      if (lease) lease.revocation ??= call;
    }
  }

  failed(call: Call, error: string): void {
    if (REFUSED_CHANGE.test(error)) this.openChanges.delete(call);
    const { ID, TTL = 0 } = call.request;
    const lease = this.all.get(ID);
    const exists = error.includes('lease already exists');
    if (exists && lease) lease.mayBeReused = false;
    if ((exists && !lease) || (error.includes('too large lease TTL') && TTL <= MAX_TTL))
      this.history.breach(
        'correct-errors',
        'LeaseGrant',
        `${callText(call)} failed with "${error}", although it is valid`,
      );
    const named = new Set(partsOf(call.request).flatMap((part) => part.lease || []));
    if (error.includes('lease not found') && named.size === 1) this.notFound(call, [...named][0]);
  }

  ended(id: LeaseId, at: number, by: Witness): void {
    const lease = this.all.get(id);
    if (!lease) return;
    lease.end ??= { value: at, by };
    this.checkLasts(lease);
  }

  /** A new leader renews all leases, so this counts only if it lasts. */
  overdue(): Breach | null {
    const { now, latest, stateAt } = this.history;
    for (const kv of stateAt(latest.value)) {
      const lease = this.all.get(kv.lease);
      if (lease && now > lease.lastUsedAt + 1000 * lease.ttl + LATE_MS)
        return { key: this.circumstance(lease), message: `${text(kv)} outlives its lease` };
    }
    return null;
  }

  private wrong(call: Call, field: keyof Reply, why: string): void {
    this.history.breach(
      'lease-replies',
      `${call.method}.${field}`,
      `${callText(call)} gets ${text(call.reply)}, but ${why}`,
    );
  }

  private granted(call: Call, { ID: id = 0, TTL: ttl = 0, error }: Reply): void {
    const { ID: wantedId, TTL: wantedTtl = 0 } = call.request;
    if (id === 0 || id !== (wantedId || id)) this.wrong(call, 'ID', 'it asked for another ID');
    if (ttl < Math.max(1, wantedTtl) || ttl > MAX_TTL)
      this.wrong(call, 'TTL', 'that TTL is out of range');
    if (error) this.wrong(call, 'error', 'a success has no error');
    this.openGrants.delete(call);
    if (this.all.has(id)) return this.notFound(call, id);
    const lease = {
      id,
      ttl,
      grantedAt: this.history.now,
      term: this.term,
      lastUsedAt: call.sentAt,
    };
    this.all.set(id, lease);
    this.renewed(call, lease);
  }

  private renewed(call: Call, lease: Lease): void {
    const until = call.sentAt + 1000 * lease.ttl;
    if (until <= (lease.promise?.value ?? 0)) return;
    lease.promise = { value: until, by: () => `TTL=${lease.ttl} that ${callText(call)} got` };
    this.checkLasts(lease);
  }

  private checkTime(call: Call, { ID = 0, TTL = 0, grantedTTL, keys = [] }: Reply): void {
    if (ID !== (call.request.ID ?? 0)) return this.wrong(call, 'ID', 'it asked for another ID');
    if (TTL <= 0 && !grantedTTL) return this.notFound(call, ID);
    const lease = this.found(call, ID);
    if (!lease) return;
    const grant = `the lease was granted with TTL=${lease.ttl}`;
    if (call.method === 'LeaseKeepAlive')
      return TTL === lease.ttl ? this.renewed(call, lease) : this.wrong(call, 'TTL', grant);
    if (grantedTTL !== lease.ttl) this.wrong(call, 'grantedTTL', grant);
    if (TTL > lease.ttl + MAX_ELECTION_SECONDS) this.wrong(call, 'TTL', grant);
    this.checkRemaining(call, lease, TTL);
    if (call.request.keys) this.checkKeys(call, ID, keys);
    else if (keys.length > 0) this.wrong(call, 'keys', 'it asked for no keys');
  }

  /** After an election, the old and the new leader may each lack the other's renewals. */
  private checkRemaining(call: Call, lease: Lease, seconds: number): void {
    const promise = this.promised.get(call);
    if (!promise || lease.term < this.term) return;
    const least = Math.floor((promise.value - this.history.now) / 1000);
    if (least > 0 && seconds < least)
      this.wrong(call, 'TTL', `${least} s remain of the ${promise.by()}`);
  }

  /** Any member may have answered as the leader, at any revision since its last known one. */
  private checkKeys(call: Call, id: LeaseId, keys: readonly string[]): void {
    const { history } = this;
    const applied = this.members.map((one) => call.served.get(one)?.reply?.header?.revision ?? 1);
    history.untilNow(Math.min(...applied), (revisions) => {
      const states = revisions.map((one) => history.stateAt(one).filter((kv) => kv.lease === id));
      const extra = keys.find((key) => !states.flat().some((kv) => kv.key === key));
      // A put detaches its key for a moment, even if it keeps the lease.
      const missing = states[0]?.find(
        (kv) => !keys.includes(kv.key) && states.at(-1)?.some((last) => text(last) === text(kv)),
      );
      if (extra !== undefined) this.wrong(call, 'keys', `${text(extra)} did not have that lease`);
      if (missing) this.wrong(call, 'keys', `${text(missing)} had that lease too`);
    });
  }

  private checkList(call: Call, { leases = [] }: Reply): void {
    for (const { ID } of leases) this.found(call, ID);
    for (const { id, grantedAt } of this.all.values())
      if (grantedAt < this.currentAt(call) && !leases.some(({ ID }) => ID === id))
        this.notFound(call, id);
  }

  private checkRead(call: Call, { kvs = [], header }: Reply): void {
    const { revision: wanted = 0 } = call.request;
    const revision = wanted > 0 ? wanted : (header?.revision ?? 0);
    for (const kv of kvs) {
      const { revocation, mayBeReused } = this.all.get(kv.lease) ?? {};
      if (revocation && !mayBeReused && revision >= (revocation.reply?.header?.revision ?? 0))
        this.history.breach(
          'lease-revoked',
          'a key remains',
          `${callText(call)} finds ${text(kv)} after ${callText(revocation)}`,
        );
    }
  }

  /** The reply to this call must reflect all that was confirmed before the time returned. */
  private currentAt({ method, member, served, sentAt }: Call): number {
    const timeOf = (one: string): number => served.get(one)?.sentAt ?? 0;
    if (method === 'LeaseLeases') return timeOf(member);
    return UNLOGGED.has(method) ? Math.min(...this.members.map(timeOf)) : sentAt;
  }

  /** A reply says that the lease exists. */
  private found(call: Call, id: LeaseId | undefined): Lease | undefined {
    const lease = this.all.get(id);
    if (!lease && ![...this.openGrants].some(({ request }) => (request.ID || id) === id))
      this.wrong(call, 'ID', `no request was granted the lease ${id}`);
    const endedAt = lease?.revocation?.answeredAt ?? lease?.end?.value ?? Infinity;
    if (endedAt < this.currentAt(call) && !lease?.mayBeReused)
      this.history.breach(
        'lease-revoked',
        `${call.method} finds the lease`,
        `${callText(call)} finds the lease ${id} after its end`,
      );
    return lease;
  }

  private notFound(call: Call, id: LeaseId | undefined): void {
    const lease = this.all.get(id);
    if (!lease || call.sentAt <= lease.grantedAt || lease.end) return;
    const end = { value: this.history.now, by: () => `${callText(call)} finds no lease ${id}` };
    const asItWas = { ...lease };
    const report = (key: string): void => this.checkEnd('lease-is-found', key, asItWas, end);
    const circumstance = this.circumstance(lease);
    if (!UNLOGGED.has(call.method)) return report(circumstance);
    const term = call.reply?.header?.raft_term ?? 0;
    if (term < this.term) return report(`${call.method} in an outdated term`);
    if (this.members.length === 1) return report(circumstance);
    this.awaitingQuorum.set(call, () =>
      report(term < this.term ? `${call.method} just before an election` : circumstance),
    );
  }

  private seeQuorum({ sentAt }: Call): void {
    for (const [call, report] of this.awaitingQuorum) {
      if (sentAt <= (call.answeredAt ?? 0)) continue;
      this.awaitingQuorum.delete(call);
      report();
    }
  }

  private checkLasts(lease: Lease): void {
    if (lease.end && !lease.mayBeReused)
      this.checkEnd('lease-lasts', this.circumstance(lease), lease, lease.end);
  }

  /** The rarest thing that has happened to the lease, which is the best hint at the cause. */
  private circumstance({ id, term }: Lease): string {
    if (this.haveChangesOverlapped) return 'after overlapping changes of members';
    if (Number(id) < 0) return 'with a negative ID';
    return term < this.term ? 'after an election' : 'under one leader';
  }

  private checkEnd(
    rule: 'lease-lasts' | 'lease-is-found',
    key: string,
    { promise, mayBeRevoked, term }: Lease,
    end: Told<number>,
  ): void {
    if (!promise || mayBeRevoked) return;
    const early = Math.floor(promise.value - end.value);
    if (early <= 0) return;
    const since =
      term < this.term
        ? `; an election followed its grant (raft_term ${term}, now ${this.term})`
        : '';
    this.history.breach(
      rule,
      key,
      `${end.by()}, ${early} ms before the end of the ${promise.by()}${since}`,
    );
  }
}
