/** The check that a service answers again once the faults are over. */
import type { Finding, NodeView, World } from '../../../../engine/index.ts';
import { isCalm } from '../hangs.ts';
import { PATIENCE_US, seconds, ServiceMonitor, stateOf, type Lack, type Seen } from './monitor.ts';
import { afterAnswer, isConnected, isCutOff, isOutage, kindOf, writes } from './routes.ts';
import type { Route } from './routes.ts';

/** A failure this long after the last fault is no longer due to a backoff or a circuit breaker. */
const LATE_US = 65_000_000;
/** A service that fails now and then may do so a few times in a row, but not for long. */
const [LEAST_FAILURES, LEAST_FAILING_US] = [3, 30_000_000];
/** Faults are the cause only if they make a series of failures this many times as long. */
const LEAST_INCREASE = 4;
/** A request that arrives this soon after a fault may still wait on a broken connection. */
const SOON_US = 5_000_000;
/** A client that leaves sooner has not given the service a chance. */
const TIMEOUT_US = 450_000;
/** The usual grace period after SIGTERM, and a restart. */
const REPLACED_US = 20_000_000;

export class Recovery extends ServiceMonitor {
  judged = false;
  private hasEnded = false;
  /** Replaced, never changed: forks share them. */
  private routes: ReadonlyMap<string, Route> = new Map();
  /** For each node that has ever listened: when it stopped listening, or null while it listens. */
  private closedSince: ReadonlyMap<number, number | null> = new Map();
  /** When the last request arrived that has succeeded, and the longest time that a success took. */
  private servedAt = -1;
  private slowestUs = 0;
  /** When the last request arrived that has ended with a status, or was dropped. */
  private askedAt = -1;
  /** When a write was last answered, and when a client last gave up on one. */
  private wroteAt = -1;
  private gaveUpAt = -1;
  /** By kind: when a request arrived that succeeded while an older one was open. */
  private overtakenAt: ReadonlyMap<string, number> = new Map();
  /** Since when the node of the last success has not listened: it only serves old connections. */
  private drainsSince: number | null = null;
  /** By kind: the most failures in a row. */
  private longest: ReadonlyMap<string, number> = new Map();

  protected lack(world: World): Lack | null {
    if (!this.hasRequests) return 'request';
    if (world.lastFault === null) return 'fault';
    if (this.servedAt >= world.lastFaultAt) return null;
    const wasAsked = this.askedAt >= world.lastFaultAt;
    return wasAsked || this.isStuck(world) || this.isInDoubt(world) ? 'late-answer' : 'fault';
  }

  protected afterTick(
    world: World,
    node: NodeView,
    requests: readonly Seen[],
    left: readonly Seen[],
  ): null {
    const { now } = world;
    const { index } = node;
    const listens = stateOf(node)?.life.lastTick.hasServer === true;
    const since = this.closedSince.get(index);
    if (listens ? since !== null : since === null) {
      this.closedSince = new Map(this.closedSince).set(index, listens ? null : now);
    }
    const timedOut = left.filter(({ at }) => now - at >= TIMEOUT_US);
    for (const request of [...requests.filter(({ outcome }) => outcome !== 'open'), ...timedOut]) {
      this.askedAt = Math.max(this.askedAt, request.at);
      if (writes(request)) this[request.outcome === 'open' ? 'gaveUpAt' : 'wroteAt'] = now;
      if (request.outcome !== 'open' && this.note(world, node, request, false))
        this.noteSuccess(index, request, now);
      this.note(world, node, request, true);
    }
    return null;
  }

  /** Updates the route of this very request, or of its kind. Returns whether it was served. */
  private note(world: World, { id, index }: NodeView, request: Seen, isKind: boolean): boolean {
    const [{ now, lastFaultAt }, { text, outcome, at }] = [world, request];
    const key = isKind ? `any ${kindOf(index, request)}` : `${index} ${text}`;
    const known = this.routes.get(key);
    if (typeof outcome === 'number' && outcome < 500) {
      // A refusal of one id does not show that others have ever worked.
      if (isKind && known === undefined && outcome >= 400) return true;
      const route = afterAnswer(
        known,
        { node: index, isWrite: isKind && writes(request) },
        request,
        now,
      );
      if (route !== known) this.set(key, route);
      return true;
    }
    if (known === undefined) return false;
    if (outcome === 'open' && isConnected(known, request)) {
      this.set(key, { ...known, failures: [] });
      return false;
    }
    const fault = world.lastFault as { nodes?: readonly string[] } | null;
    if (
      isOutage(fault?.nodes?.includes(id) === true ? { ...known, waits: 0 } : known, request, now)
    ) {
      this.set(key, { ...known, failures: [...known.failures, request] });
      const kind = kindOf(index, request);
      if (known.failures.length >= (this.longest.get(kind) ?? 0))
        this.longest = new Map(this.longest).set(kind, known.failures.length + 1);
      return false;
    }
    // The service asks its dependency again, so it rejects the other requests for their data.
    if (known.waits > 0 && at > lastFaultAt + SOON_US)
      this.set(key, { ...known, failures: [], waits: 0 });
    // An error that is no outage is an answer too.
    return true;
  }

  private noteSuccess(node: number, request: Seen, now: number): void {
    this.servedAt = Math.max(this.servedAt, request.at);
    this.slowestUs = Math.max(this.slowestUs, now - request.at);
    const closedAt = this.closedSince.get(node) ?? Infinity;
    this.drainsSince = request.at > closedAt ? closedAt : null;
    const [oldest] = this.processes.get(node)?.open ?? [];
    if (oldest === undefined || now - oldest.at < SOON_US) return;
    this.overtakenAt = new Map(this.overtakenAt).set(kindOf(node, request), request.at);
  }

  /** Whether a kind of request is stuck, although others, such as a health check, may succeed. */
  private isStuck({ now, lastFaultAt }: World): boolean {
    const patienceUs = Math.max(SOON_US, 2 * this.slowestUs);
    return [...this.processes].some(([node, { open }]) =>
      open.some((request) => {
        const since = Math.max(request.at, lastFaultAt);
        const overtakenAt = this.overtakenAt.get(kindOf(node, request)) ?? -1;
        return now - request.at >= patienceUs && overtakenAt < since;
      }),
    );
  }

  private set(key: string, route: Route): void {
    this.routes = new Map(this.routes).set(key, route);
  }

  private failing({ lastFaultAt }: World): Route[] {
    const routes = [...this.routes.values()];
    const isRecent = ({ at }: Seen) => at > lastFaultAt;
    // Clients also give up on a long poll or a taken lock, but then some kind of write works.
    // One that only came first, such as a login, says nothing.
    const working = routes.filter(({ isWrite, failures }) => isWrite && !failures.some(isRecent));
    const workedAt = new Map<number, number>();
    for (const { node, lastAt } of working)
      workedAt.set(node, Math.max(lastAt, workedAt.get(node) ?? 0));
    return routes
      .filter(({ failures }) => failures.length > 0)
      .map((route) => {
        // A restart empties a queue in memory, for whose jobs clients may wait.
        const hasData = route.needs.length > 0 || this.processes.get(route.node)?.isFirst === true;
        const countsAll =
          route.isWrite && hasData && (workedAt.get(route.node) ?? -1) < route.firstAt;
        const counts = (one: Seen) =>
          isRecent(one) && (countsAll || one.outcome !== 'open' || isCutOff(route, one));
        return { ...route, failures: route.failures.filter(counts) };
      })
      .filter(({ failures }) => failures.length > 0);
  }

  /** The routes that have failed for long, and still do. */
  private dead(world: World): Route[] {
    return this.failing(world).filter(({ failures }) => {
      const [first, last] = [failures[0], failures.at(-1)] as [Seen, Seen];
      const isLong = failures.length >= LEAST_FAILURES && last.at - first.at >= LEAST_FAILING_US;
      return isLong && last.at - world.lastFaultAt >= LATE_US;
    });
  }

  /** A node that has not listened for long. */
  private closed(world: World): number | undefined {
    const { now } = world;
    return this.notListening(world).find(
      (node) => now - (this.closedSince.get(node) ?? now) >= LATE_US,
    );
  }

  isExcusedBy(calm: Recovery, world: World): boolean {
    const isUsual = ({ node, failures }: Route) =>
      failures.length < LEAST_INCREASE * (calm.longest.get(kindOf(node, failures[0] as Seen)) ?? 0);
    return this.closed(world) === undefined && this.dead(world).every(isUsual);
  }

  private notListening({ nodes }: World): number[] {
    return [...this.closedSince].flatMap(([node, since]) =>
      since === null || nodes[node]?.isDestroyed === true ? [] : [node],
    );
  }

  private isInDoubt(world: World): boolean {
    return (
      world.lastFaultAt > 0 && this.failing(world).length + this.notListening(world).length > 0
    );
  }

  /** Whether no write has ended since the last fault. A client's timeout may outlast the run. */
  private awaitsWrite({ now, lastFaultAt }: World): boolean {
    if (this.wroteAt < 0 || this.wroteAt >= lastFaultAt) return false;
    const open = [...this.processes.values()].flatMap((process) => process.open);
    return (
      this.gaveUpAt > lastFaultAt || open.some((one) => writes(one) && now - one.at >= TIMEOUT_US)
    );
  }

  overtimeUntil(world: World): number {
    const isOpen = isCalm(world) && (this.isInDoubt(world) || this.awaitsWrite(world));
    // Busy connections keep a stopped server running, and only its successor can recover.
    const { drainsSince } = this;
    const drains = drainsSince !== null && world.lastFault !== null;
    return Math.max(
      isOpen ? world.lastFaultAt + PATIENCE_US : 0,
      drains ? drainsSince + REPLACED_US + PATIENCE_US : 0,
    );
  }

  private isServing(world: World): boolean {
    return this.lack(world) === null && !this.isStuck(world) && !this.awaitsWrite(world);
  }

  /** Overtime stops as soon as the service has recovered. */
  atStop(world: World): null {
    this.judged ||= this.hasEnded && this.isServing(world) && !this.isInDoubt(world);
    return null;
  }

  atEnd(world: World): Finding | null {
    const { now, lastFaultAt, nodes } = world;
    const hadTime = isCalm(world) && now - lastFaultAt >= LATE_US;
    this.hasEnded = true;
    this.judged = this.isServing(world) && (hadTime || !this.isInDoubt(world));
    if (!hadTime || !this.isInDoubt(world)) return null;
    const finding = (index: number, text: string): Finding => {
      const { id: node } = nodes[index] as NodeView;
      const when = `${seconds(now - lastFaultAt)} after the last fault`;
      const message = `${node} does not recover: ${when}, ${text}`;
      return { message, facts: [], witness: { node } };
    };
    const [closed, [route]] = [this.closed(world), this.dead(world)];
    if (closed !== undefined) return finding(closed, 'it does not listen');
    if (route === undefined) return null;
    const { text, outcome } = route.failures.at(-1) as Seen;
    const result = typeof outcome === 'number' ? outcome : 'no answer';
    return finding(route.node, `${text} still gets ${result} (before: ${route.status})`);
  }
}
