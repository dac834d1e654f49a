/** A lease lasts as long as its last renewal promised, and takes its keys with it. */
import type { Reply } from '../api.ts';
import { text } from '../codec.ts';
import { callText, type Call, type History, type Told, type Witness } from './history.ts';

interface Lease {
  grantedAt?: number;
  ttl?: number;
  term?: number;
  /** Counted from the request, because the server's timer cannot have begun sooner. */
  promise?: Told<number>;
  /** When the client first saw that its keys were deleted. */
  end?: Told<number>;
  mayBeRevoked?: boolean;
  /** A revision at which its revocation was complete. */
  revoked?: Told<number>;
  lastUsedAt: number;
}

export const LONGEST_TTL = 4;
/** A leader looks for expired leases twice a second. */
const LATE_MS = 1000;

export class Leases {
  private readonly history: History;
  private readonly all = new Map<unknown, Lease>();
  /** The highest of all replies. */
  private term = 0;

  constructor(history: History) {
    this.history = history;
  }

  asked({ method, request: { ID }, sentAt }: Call): void {
    if (method === 'LeaseGrant') this.all.set(ID, { lastUsedAt: sentAt });
    const lease = this.all.get(ID);
    if (lease && method === 'LeaseKeepAlive') lease.lastUsedAt = sentAt;
    if (lease && method === 'LeaseRevoke') lease.mayBeRevoked = true;
  }

  answered(call: Call, { TTL = 0, grantedTTL, header, kvs = [] }: Reply): void {
    const [{ method, request, sentAt }, { now }] = [call, this.history];
    const revision = header?.revision ?? 0;
    this.term = Math.max(this.term, header?.raft_term ?? 0);
    for (const kv of kvs) {
      const { value = Infinity, by } = this.all.get(kv.lease)?.revoked ?? {};
      if ((request.revision ?? revision) >= value)
        this.history.breach('lease-revoked', `${callText(call)} finds ${text(kv)} after ${by?.()}`);
    }
    const lease = this.all.get(request.ID);
    if (lease === undefined) return;
    if (method === 'LeaseGrant') [lease.grantedAt, lease.ttl, lease.term] = [now, TTL, this.term];
    if (method === 'LeaseRevoke') lease.revoked ??= { value: revision, by: () => callText(call) };
    else if (TTL <= 0 && !grantedTTL) this.notFound(call, request.ID);
    else if (method !== 'LeaseTimeToLive' && sentAt + 1000 * TTL > (lease.promise?.value ?? 0)) {
      lease.promise = {
        value: sentAt + 1000 * TTL,
        by: () => `TTL=${TTL} that ${callText(call)} got`,
      };
      this.check('lease-lasts', lease, lease.end);
    }
  }

  notFound(call: Call, id: unknown): void {
    const lease = this.all.get(id);
    if (lease?.grantedAt === undefined || call.sentAt <= lease.grantedAt || lease.end) return;
    const by = () => `${callText(call)} finds no lease`;
    this.check('lease-is-found', lease, { value: this.history.now, by });
  }

  ended(id: number, at: number, by: Witness): void {
    const lease = this.all.get(id);
    if (lease) this.check('lease-lasts', lease, (lease.end ??= { value: at, by }));
  }

  private check(
    rule: 'lease-lasts' | 'lease-is-found',
    { promise, mayBeRevoked, term }: Lease,
    end?: Told<number>,
  ): void {
    if (!promise || !end || mayBeRevoked) return;
    const early = Math.floor(promise.value - end.value);
    if (early <= 0) return;
    const since =
      term && term < this.term
        ? `; an election followed its grant (raft_term ${term}, now ${this.term})`
        : '';
    this.history.breach(
      rule,
      `${end.by()}, ${early} ms before the end of the ${promise.by()}${since}`,
    );
  }

  /** A new leader renews all leases, so this counts only if it lasts. */
  overdue(): string | null {
    const { now, latest, stateAt } = this.history;
    const kept = stateAt(latest.value).find(({ lease }) => {
      const { lastUsedAt = now, ttl = LONGEST_TTL } = this.all.get(lease) ?? {};
      return now > lastUsedAt + 1000 * ttl + LATE_MS;
    });
    return kept ? `${text(kept)} outlives its lease` : null;
  }
}
