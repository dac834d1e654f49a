/** The checks for HTTP services that a `client` turns on. They need no rule and no `observe`. */
import { LEAST_HANG_US, runFact, withoutValues } from '../../../../engine/index.ts';
import type { RunFact, ServiceLack } from '../../../../engine/index.ts';
import { crashIdentity } from '../crash-key.ts';
import { noUncaughtError } from '../built-in.ts';
import type { ProgramState } from '../../protocol.ts';
import { exitKindOf, type ExitKind } from '../exit-kind.ts';
import { serviceCrashText } from '../survival.ts';
import type { Finding, Invariant, NodeView, World } from '../../../../engine/index.ts';
import { namedKindsOf, SERVICE_CHECKS } from '../../../../scenario/index.ts';
import type { ServiceCheck, Wanted } from '../../../../scenario/index.ts';
import { placeOf, stopSignalOf } from '../../phases/processes.ts';
import { isCalm, isHeldUp, isLastStopped } from '../hangs.ts';
import { lateUs, recoveryUs, SLOW_US } from '../progress.ts';
import { namingHalfOpen } from '../stuck.ts';
import { seconds, ServiceMonitor, stateOf } from './monitor.ts';
import type { Seen } from './monitor.ts';
import { Recovery } from './recovery.ts';
import { kindOf, writes } from './routes.ts';

/** An error this far into an outage is a retry budget that has run out. */
const GIVING_UP_US = 10_000_000;

/**
 * Under a supervisor, a deliberate exit is a way to recover, and so is failing to start while a
 * dependency is down, or giving up in a long outage. A defect or another uncaught error is not.
 */
class NoExit extends ServiceMonitor {
  get judged(): boolean {
    return this.processes.size > 0;
  }

  protected lack(): null {
    return null;
  }

  protected afterTick(world: World, node: NodeView): Finding | null {
    const state = stateOf(node);
    const process = this.processes.get(node.index);
    if (state === null || process === undefined || world.isStarting) return null;
    const text = state.reporter?.workerError;
    if (text !== undefined && process.hasListened) {
      const [first] = text.split('\n', 1);
      const message = `a worker of ${node.id} exits with an uncaught ${first}`;
      const facts = [{ text, node: node.id, event: world.eventIndex }];
      const identity = crashIdentity(state.program, { code: 1, error: text });
      return { message, facts, witness: { node: node.id }, ...identity, endsRun: true };
    }
    if (state.ended === null) return null;
    const { code, error } = state.ended;
    const { hasListened, isFirst } = process;
    if (!(hasListened || (isFirst && code !== 0))) return null;
    const kind = exitKindOf(state.ended, state, world.lastFault !== null);
    if (!this.covers(state, kind, hasListened)) return null;
    const isInOutage = world.lastFault !== null && world.faultsPending > 0;
    const hasGivenUp = isInOutage && world.now - world.lastFaultAt >= GIVING_UP_US;
    const isExcusable = kind === 'deliberate' || (kind === 'unhandled' && hasGivenUp);
    if (isExcusable && state.restartMs !== null) return null;
    const { id } = node;
    const why = state.restartMs === null ? ', and nothing restarts it' : ' after a defect';
    const message =
      error === undefined
        ? `${id} exits with code ${code}${why}`
        : `${id} ${serviceCrashText(error)}`;
    const facts = error === undefined ? [] : [{ text: error, node: id, event: world.eventIndex }];
    const identity = crashIdentity(state.program, state.ended, state.life.lastTick, state.life);
    return { message, facts, witness: { node: id }, ...identity, endsRun: true };
  }

  protected covers(_state: ProgramState, _kind: ExitKind, _hasListened: boolean): boolean {
    return true;
  }
}

/** It leaves an exit to `programs/no-uncaught-error` where it can, so that `known` needs one id. */
class NoOtherExit extends NoExit {
  protected override covers(state: ProgramState, kind: ExitKind, hasListened: boolean): boolean {
    const { ready, minUptimeUs } = placeOf(state.life).spec.role ?? {};
    if (!hasListened || ready === 'exit') return false;
    if (state.restartMs === null) return state.ended?.code === 0;
    return kind === 'unhandled' && minUptimeUs === undefined;
  }
}

class NoHang extends ServiceMonitor {
  judged = false;
  /** The first request that its client has given up, and that may have hung. */
  private abandoned: string | undefined;

  protected lack(): ServiceLack | null {
    if (this.hasAnswers) return null;
    return this.hasRequests ? 'answer' : 'request';
  }

  /** Shortly after a fault, a right service may be slower than its client's timeout. */
  protected afterTick(
    world: World,
    _node: NodeView,
    _requests: unknown,
    left: readonly Seen[],
  ): null {
    if (left.length === 0 || isHeldUp(world) || world.nodes.some(({ state }) => !state))
      return null;
    const calmFrom = world.lastFault === null ? 0 : world.lastFaultAt + LEAST_HANG_US;
    this.abandoned ??= left.find(({ at }) => at >= calmFrom)?.text;
    return null;
  }

  override tallied(world: World): RunFact[] {
    const { abandoned } = this;
    const own = abandoned === undefined ? [] : [runFact('abandoned', withoutValues(abandoned))];
    return [...super.tallied(world), ...own];
  }

  /** The oldest open request, and since when it has been open with no fault active. */
  protected oldest(world: World) {
    const all = [...this.processes].flatMap(([node, { open }]) =>
      open.map((request) => ({ ...request, node: world.nodeIds[node] as string })),
    );
    const [first] = all.toSorted((a, b) => a.at - b.at);
    return first && { ...first, since: Math.max(first.at, world.lastFaultAt) };
  }

  overtimeUntil(world: World): number {
    const { since = Infinity } = this.oldest(world) ?? {};
    return isCalm(world) && world.now - since >= SLOW_US ? since + recoveryUs(world) + SLOW_US : 0;
  }

  atEnd(world: World): Finding | null {
    const oldest = this.oldest(world);
    const waitedUs = world.now - (oldest?.since ?? world.now);
    const isHung = isCalm(world) && waitedUs >= recoveryUs(world);
    this.judged = isHung || (this.hasAnswers && waitedUs < SLOW_US);
    if (oldest === undefined || !isHung) return null;
    const { node, text, at, event } = oldest;
    const when = world.lastFaultAt > at ? 'the last fault' : 'it arrived';
    return {
      message: `${node} has not answered ${text} ${seconds(waitedUs)} after ${when}`,
      facts: [{ text: `${node} received ${text} at ${Math.round(at / 1000)} ms`, node, event }],
      witness: { node, request: text },
      key: withoutValues(`${node} ${text}`),
    };
  }
}

/** A read that waits as long without faults may be a long poll, and only the user knows that. */
class NoHangOfFault extends NoHang {
  isExcusedBy(calm: NoHangOfFault, world: World): boolean {
    const hung = this.oldest(world);
    if (hung === undefined || writes(hung)) return false;
    const waiting = [...calm.processes.values()].flatMap(({ open }) => open);
    return waiting.some(
      (one) => kindOf(0, one) === kindOf(0, hung) && world.now - one.at >= lateUs(world),
    );
  }
}

/**
 * A request that is dropped this long after SIGTERM is put down to a deliberate shutdown deadline.
 */
const DRAIN_US = 5_000_000;

class GracefulShutdown extends ServiceMonitor {
  /** Makes a search aim faults at the moments at which a request is in flight. */
  reached = 0;
  /** A request was in flight at a SIGTERM, and has ended since. */
  judged = false;
  private wasStopped = false;

  /** A service that answers at once never has a request in flight. That is no lack. */
  protected lack(): ServiceLack | null {
    if (!this.wasStopped) return 'stop';
    return this.hasRequests ? null : 'request';
  }

  protected afterTick(
    world: World,
    { id, index }: NodeView,
    requests: readonly Seen[],
  ): Finding | null {
    const { now, lastFaultAt, eventIndex } = world;
    if (requests.some((one) => one.outcome === 'open' && one.event === eventIndex)) this.reached++;
    const isStopped = isLastStopped(world, index);
    this.wasStopped ||= isStopped;
    if (!isStopped || isHeldUp(world)) return null;
    this.judged ||= requests.some(({ outcome, at }) => outcome !== 'open' && at < lastFaultAt);
    if (now - lastFaultAt >= DRAIN_US) return null;
    const lost = requests.find(({ outcome, at }) => outcome === 'dropped' && at < lastFaultAt);
    if (lost === undefined) return null;
    const { text, address, at, event } = lost;
    const where = address === undefined ? '' : ` on ${address}`;
    const signal = stopSignalOf(this.processes.get(index)?.life);
    return {
      message: `${id} drops ${text}, which was in flight when it received ${signal}`,
      facts: [
        { text: `${id} received ${text}${where} at ${Math.round(at / 1000)} ms`, node: id, event },
      ],
      witness: { node: id, request: text },
      // The bug is in the shutdown, whichever request is in flight.
      key: withoutValues(`${id} drops a request on ${signal}`),
    };
  }
}

/** The title of each check, its monitor if `checks` lists it, and its monitor as a default. */
const CHECKS = {
  'no-exit': ['no process exits', NoExit, NoOtherExit],
  recovery: ['the service answers again after the last fault', Recovery, Recovery],
  'no-hang': ['no request hangs', NoHang, NoHangOfFault],
  'graceful-shutdown': ['SIGTERM drops no request in flight', GracefulShutdown, GracefulShutdown],
} as const satisfies Record<ServiceCheck, unknown>;

function serviceCheck(name: ServiceCheck, isListed: boolean): Invariant {
  const [title, Listed, Default] = CHECKS[name];
  const id = `service/${name}`;
  const create = () => (isListed ? new Listed(id) : new Default(id));
  const check = { id, title, source: 'what clients expect of a service', create };
  if (name === 'no-exit') return { ...check, canContinue: true };
  const waitsForProgress = name === 'recovery' || name === 'no-hang';
  return waitsForProgress ? namingHalfOpen({ ...check, waitsForProgress }) : check;
}

/** Those that `checks` lists. */
export function serviceChecks(listed: readonly ServiceCheck[]): Invariant[] {
  return [...new Set(listed)].map((name) => serviceCheck(name, true));
}

export function otherServiceChecks(listed: readonly ServiceCheck[]): Invariant[] {
  const others = SERVICE_CHECKS.filter((name) => !listed.includes(name));
  return others.map((name) => serviceCheck(name, false));
}

/** The ids of the checks that a test has by default. */
export function defaultServiceIds(wanted: Wanted): string[] {
  const { client, skip = [], faults = [], allowed_faults: allowed = [] } = wanted;
  if (client === undefined) return [];
  const stops = namedKindsOf(allowed).includes('stop') || faults.some((one) => 'stop' in one);
  const isOn: Record<ServiceCheck, boolean> = {
    'no-exit': !skip.includes(noUncaughtError.id),
    recovery: true,
    'no-hang': true,
    'graceful-shutdown': stops,
  };
  return SERVICE_CHECKS.filter((name) => isOn[name]).map((name) => `service/${name}`);
}
