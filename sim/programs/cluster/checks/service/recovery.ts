/** The check that a request that has succeeded does so again within the recovery time. */
import { runFact, type ServiceLack } from '../../../../engine/index.ts';
import type { Finding, NodeView, RunFact, World } from '../../../../engine/index.ts';
import { isCalm } from '../hangs.ts';
import { lateUs, recoveryUs, SLOW_US } from '../progress.ts';
import { seconds, ServiceMonitor, stateOf, type Seen } from './monitor.ts';
import { isConnected, isFailure, kindOf, mayBeIntended, type Route } from './routes.ts';
import { NONE_SERVED, servedFacts, withRequest, type Period } from './served.ts';

/** A rare request may fail once or twice at random. */
const LEAST_FAILURES = 3;
/** The longest usual window of a rate limit. */
const LIMIT_US = 900_000_000;

/** A route that has not worked `since` a time at which the faults were over. */
type Failing = Route & { readonly kind: string; readonly since: number };

export class Recovery extends ServiceMonitor {
  judged = false;
  private endedAt: number | undefined;
  /** Replaced, never changed: forks share them. */
  private routes: ReadonlyMap<string, Route> = new Map();
  /** The kinds that have had a series of failures that may be intended. */
  private unreliable: ReadonlySet<string> = new Set();
  /** For each node that has ever listened: when it stopped listening, or null while it listens. */
  private closedSince: ReadonlyMap<number, number | null> = new Map();
  /** When the last request arrived that has succeeded, got a deliberate answer, or ended at all. */
  private servedAt = -1;
  private answeredAt = -1;
  private askedAt = -1;
  /** Since when the node of the last success has not listened: it only serves old connections. */
  private drainsSince: number | null = null;
  private served = NONE_SERVED;

  protected lack(world: World): ServiceLack | null {
    if (!this.hasRequests) return 'request';
    if (world.lastFault === null) return 'fault';
    if (this.answeredAt >= world.lastFaultAt) return null;
    return this.askedAt >= world.lastFaultAt || this.isInDoubt(world) ? 'late-answer' : 'fault';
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
    for (const request of [...requests.filter(({ outcome }) => outcome !== 'open'), ...left]) {
      this.askedAt = Math.max(this.askedAt, request.at);
      for (const isKind of [false, true]) this.note(index, request, isKind);
      this.served = withRequest(this.served, request, periodOf(world));
    }
    return null;
  }

  /** Updates the route of this very request, or of its kind. */
  private note(node: number, request: Seen, isKind: boolean): void {
    const { text, outcome, at, repliers } = request;
    const key = isKind ? kindOf(node, request) : `${node} ${text}`;
    const [known, status] = [this.routes.get(key), Number(outcome)];
    const set = (route: Route) => void (this.routes = new Map(this.routes).set(key, route));
    const works = { workedAt: Math.max(at, known?.workedAt ?? 0), failures: [], isLimited: false };
    if (status < 500 || (status === 500 && known && isConnected(known, request)))
      this.answeredAt = Math.max(this.answeredAt, at);
    if (status < 400) {
      const closedAt = this.closedSince.get(node) ?? Infinity;
      this.drainsSince = at > closedAt ? closedAt : null;
      this.servedAt = Math.max(this.servedAt, at);
      const needs = known?.needs.filter((server) => repliers.includes(server)) ?? repliers;
      return set({ node, isKind, status, needs, ...works });
    }
    if (known === undefined) return;
    if (status === 429) return set({ ...known, isLimited: true });
    if (this.fails(known, request)) {
      const failures = [...known.failures, request];
      if (failures.length >= LEAST_FAILURES && mayBeIntended(known, request))
        this.unreliable = new Set(this.unreliable).add(kindOf(node, request));
      set({ ...known, failures, isLimited: false });
    } else if (isConnected(known, request)) set({ ...known, ...works });
  }

  private fails(route: Route, request: Seen): boolean {
    return isFailure(route, request, this.processes.get(route.node)?.isFirst !== true);
  }

  private failing({ lastFaultAt }: Pick<World, 'lastFaultAt'>): Failing[] {
    return [...this.routes.values()].flatMap((route) => {
      const [first] = route.failures;
      if (first === undefined) return [];
      const failures = route.failures.filter(({ at }) => at > lastFaultAt);
      const since = Math.max(lastFaultAt, route.workedAt < lastFaultAt ? 0 : first.at);
      const kind = kindOf(route.node, first);
      return failures.length > 0 || route.isLimited ? [{ ...route, kind, failures, since }] : [];
    });
  }

  /** The routes that have failed until the end of the recovery time. */
  private dead(world: World, lastFaultAt = world.lastFaultAt): Failing[] {
    return this.failing({ lastFaultAt }).filter(({ failures, since, isLimited }) => {
      const leastUs = isLimited ? recoveryUs(world) : lateUs(world);
      return failures.length >= LEAST_FAILURES && (failures.at(-1) as Seen).at - since >= leastUs;
    });
  }

  /** The slow open requests of the kinds that have not worked since the last fault. */
  private waiting({ now, lastFaultAt }: World): (readonly [Route | undefined, Seen])[] {
    return [...this.processes]
      .flatMap(([node, { open }]) =>
        open.map((one) => [this.routes.get(kindOf(node, one)), one] as const),
      )
      .filter(([route, { at }]) => now - at >= SLOW_US && (route?.workedAt ?? -1) < lastFaultAt);
  }

  /** The nodes that have not listened for at least `us`. A job may close an unused port. */
  private closed({ nodes, now }: World, us = 0): number[] {
    return [...this.closedSince].flatMap(([node, since]) => {
      if (since === null || now - since < us || nodes[node]?.isDestroyed === true) return [];
      const isDone = stateOf(nodes[node])?.ended?.code === 0;
      return isDone && ![...this.routes.values()].some((one) => one.node === node) ? [] : [node];
    });
  }

  private isInDoubt(world: World): boolean {
    const kinds = this.failing(world).filter(({ isKind }) => isKind);
    return kinds.length + this.waiting(world).length + this.closed(world).length > 0;
  }

  overtimeUntil(world: World): number {
    const [{ now, lastFaultAt }, timeUs] = [world, recoveryUs(world)];
    const { drainsSince, endedAt = now } = this;
    if (lastFaultAt === 0) return 0;
    // Busy connections keep a stopped server running, and only its successor can recover.
    if (drainsSince !== null) return drainsSince + 2 * timeUs;
    if (!isCalm(world)) return 0;
    // While a rate limit hides whether a failure goes on, each end of the run doubles the wait.
    const ends = this.failing(world).map(({ since, isKind, isLimited, failures }) => {
      const waitedUs = endedAt - since;
      if (!isKind || waitedUs < 0) return lastFaultAt + timeUs;
      const failedAt = failures.at(-1)?.at ?? -1;
      const isHidden = failedAt > (isLimited ? lastFaultAt : endedAt) && waitedUs < LIMIT_US;
      return (
        since +
        (isHidden && waitedUs >= timeUs ? Math.min(2 * waitedUs, LIMIT_US + timeUs) : timeUs)
      );
    });
    const mayFail = this.waiting(world).some(([route, one]) => route && this.fails(route, one));
    return Math.max(mayFail || this.closed(world).length > 0 ? lastFaultAt + timeUs : 0, ...ends);
  }

  isExcusedBy(calm: Recovery, world: World): boolean {
    const stopped = calm.dead(world, 0).map(({ kind }) => kind);
    const isUsual = (route: Failing) =>
      stopped.includes(route.kind) ||
      (calm.unreliable.has(route.kind) && route.failures.some((one) => mayBeIntended(route, one)));
    return this.closed(world, lateUs(world)).length === 0 && this.dead(world).every(isUsual);
  }

  override tallied(world: World): RunFact[] {
    const dead = world.lastFault === null ? this.dead(world) : [];
    const route = dead.find(({ kind, isKind }) => isKind && !this.unreliable.has(kind));
    if (route) return [runFact('stopped-without-faults', failureText(route))];
    return [...super.tallied(world), ...servedFacts(this.served)];
  }

  /** Overtime stops as soon as the service has recovered. */
  atStop(world: World): null {
    const isServed = world.lastFault !== null && this.servedAt >= world.lastFaultAt;
    this.judged = this.endedAt !== undefined && isServed && !this.isInDoubt(world);
    return null;
  }

  atEnd(world: World): Finding | null {
    const { now, lastFaultAt, nodeIds } = world;
    this.endedAt = now;
    this.atStop(world);
    if (lastFaultAt === 0 || !isCalm(world) || now - lastFaultAt < recoveryUs(world)) return null;
    const [[closed], [route]] = [this.closed(world, lateUs(world)), this.dead(world)];
    const node = nodeIds[closed ?? route?.node ?? -1];
    if (node === undefined) return null;
    const what = route && closed === undefined ? failureText(route) : 'it does not listen';
    const when = `${seconds(now - lastFaultAt)} after the last fault`;
    return { message: `${node} does not recover: ${when}, ${what}`, facts: [], witness: { node } };
  }
}

function failureText({ failures, status }: Route): string {
  const { text, outcome } = failures.at(-1) as Seen;
  const result = typeof outcome === 'number' ? outcome : 'no answer';
  return `${text} still gets ${result} (before: ${status})`;
}

function periodOf(world: World): Period {
  if (world.lastFault === null) return 'before faults';
  return isCalm(world) ? 'after faults' : 'during faults';
}
