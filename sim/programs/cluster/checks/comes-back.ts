/** Checks that what a supervisor restarts stays up once the faults are over. */
import { crashIdentity } from './crash-key.ts';
import { RECOVERY_US, recoveryUs } from './progress.ts';
import { NotSimulatedError, runFact } from '../../../engine/index.ts';
import type { Finding, Invariant, Monitor, NodeView, RunFact } from '../../../engine/index.ts';
import type { World } from '../../../engine/index.ts';
import type { End, Process } from '../../machine/index.ts';
import { isImpaired } from '../adapter/impaired.ts';
import { isApplication, serverOf } from '../phases/processes.ts';
import { STARTUP_LIMITS } from '../phases/startup.ts';
import { programOn } from '../protocol.ts';
import { evidenceOf, excuseOf, exitsIn } from '../servers/exits.ts';
import { probesOf, logText } from '../servers/running.ts';

/** The minimum time that a program gets to recover after the last fault. */
const PATIENCE_US = 1_000_000;

/** A node's failed incarnations since the last fault. */
interface Failures {
  readonly count: number;
  readonly last: End;
  readonly life: Process | undefined;
  readonly lastAt: number;
  /** The longest time between two of these failures. */
  readonly longestUs: number;
}

/** The fault may cause the first failure, and the second may be a coincidence. */
const LOOP = 3;

/** The wait leaves room for an exit this long after the last fault. */
const LATE_EXIT_US = 10_000_000;

const lastExitOf = (world: World, index: number) =>
  exitsIn(world).find(({ node }) => node === index);

/** How the node's process has ended, if that was a failure. */
function failureOf(world: World, index: number): End | null {
  const ended = programOn(world.nodes[index])?.ended ?? null;
  if (ended?.code !== 0) return ended;
  const exit = lastExitOf(world, index)?.exit;
  return exit?.server.isUnderTest && exit.kind === 'error' ? ended : null;
}

/** A disk error excuses one exit, but not a server that stays down when the disk works again. */
function mayStayDown(world: World, index: number): boolean {
  const last = lastExitOf(world, index);
  return last !== undefined && ![null, 'disk error'].includes(excuseOf(world, last));
}

/** The servers under test that have been restarted, and do not listen. */
function absentIn(world: World): NodeView[] {
  return world.nodes.filter((node) => {
    const state = programOn(node);
    const server = state && serverOf(state.life);
    if (!server?.isUnderTest || node.status !== 'up' || probesOf(server)?.length === 0)
      return false;
    if (state?.ended === null && state.life.servers().size > 0) return false;
    const last = lastExitOf(world, node.index);
    if (last === undefined ? node.incarnation === 0 : last.exit.kind === 'success') return false;
    return !mayStayDown(world, node.index);
  });
}

/** A start may be slow, so it gets nearly all the time before the run becomes inconclusive. */
const STUCK_START_US = STARTUP_LIMITS.untilUs - 10_000_000;

/** A fault has interrupted the first start of a server under test, and the next one never ends. */
function stuckStart(world: World): Finding | null {
  const { nodes, now, lastFaultAt, config } = world;
  if (!world.isStarting || now < STUCK_START_US) return null;
  if (now < lastFaultAt + Math.max(config.recoveryUs ?? 0, RECOVERY_US)) return null;
  // It may be waiting for a node that is down.
  if (nodes.some(({ status, index }) => status !== 'up' || failureOf(world, index))) return null;
  for (const node of nodes) {
    const state = programOn(node);
    if (state?.phase !== 'starting' || !serverOf(state.life)?.isUnderTest) continue;
    if (node.incarnation === 0 && lastExitOf(world, node.index) === undefined) continue;
    return {
      key: `${state.program} is never ready after an interrupted first start`,
      message: `${node.id} never becomes ready after its first start was interrupted`,
      // An entry of `known` can then name the cause by a part of the log.
      stack: logText(state, null),
      facts: [{ text: `it runs, but is not ready${logText(state, null)}`, node: node.id }],
    };
  }
  return null;
}

type IsSpared = (world: World, host: string) => boolean;

/** A node is in a crash loop until it stays up for twice the longest time between its failures. */
class CrashLoops implements Monitor {
  judged = false;
  isSpared: IsSpared = () => false;
  protected failures: ReadonlyMap<number, Failures> = new Map();

  afterEvent(world: World, node: number): Finding | null {
    const { nodes, now, lastFaultAt } = world;
    const last = failureOf(world, node);
    if (last === null) return null;
    const before = this.failures.get(node);
    const restartUs = 1000 * (programOn(nodes[node])?.restartMs ?? Infinity);
    // Events that arrive before the supervisor restarts the program see the same failure again.
    if (before !== undefined && now - before.lastAt < Math.max(restartUs, 1)) return null;
    const isSameLoop = before !== undefined && before.lastAt >= lastFaultAt;
    const count = isSameLoop ? before.count + 1 : 1;
    const longestUs = isSameLoop ? Math.max(before.longestUs, now - before.lastAt) : 0;
    const life = programOn(nodes[node])?.life;
    this.failures = new Map(this.failures).set(node, {
      count,
      last,
      life,
      lastAt: now,
      longestUs,
    });
    return null;
  }

  /** A program may start well, and fail again when it has read its files. */
  private isOnTrial(world: World, node: NodeView): boolean {
    const state = programOn(node);
    const failed = this.failures.get(node.index);
    if (!failed || !state || state.restartMs === null) return false;
    if (this.isSpared(world, node.id)) return false;
    const restartUs = 1000 * state.restartMs;
    if (world.now >= failed.lastAt + restartUs + PATIENCE_US) return false;
    if (serverOf(state.life)?.isUnderTest) return !mayStayDown(world, node.index);
    const mayLoop = failed.lastAt >= world.lastFaultAt && LOOP * restartUs < recoveryUs(world);
    // An application may rightly keep exiting while a server that it needs is gone.
    return mayLoop && isApplication(state.life) && !isImpaired(world);
  }

  /** The nodes that are not known to be back. */
  protected awaited(world: World): NodeView[] {
    return world.nodes.filter((node) => this.isOnTrial(world, node));
  }

  /** Even a loop gets the whole time, because a start may fail until an old lease has expired. */
  overtimeUntil(world: World): number {
    const isWaiting = world.violation?.invariant === comesBack.id || this.awaited(world).length > 0;
    if (world.faultsPending > 0 || !isWaiting) return 0;
    return world.lastFaultAt + recoveryUs(world) + LATE_EXIT_US;
  }

  tallied(world: World): RunFact[] {
    if (world.violation !== null || world.faultsPending > 0) return [];
    return world.nodes
      .filter((node) => failureOf(world, node.index) !== null && this.isOnTrial(world, node))
      .map(({ id }) => runFact('restart-pending', id));
  }

  atEnd(world: World): Finding | null {
    const { nodes, now, lastFaultAt, faultsPending } = world;
    if (faultsPending > 0 || now < lastFaultAt + PATIENCE_US) return null;
    const isRestarted = (one: NodeView) =>
      typeof programOn(one)?.restartMs === 'number' &&
      (one.incarnation > 0 || this.failures.has(one.index));
    this.judged = nodes.some(isRestarted) && nodes.every((one) => !failureOf(world, one.index));
    const loops: Finding[] = [];
    for (const [node, { count, last, life, lastAt, longestUs }] of this.failures) {
      const isDone = programOn(nodes[node])?.ended?.code === 0 && !failureOf(world, node);
      const isBack = now - lastAt > 2 * longestUs || isDone;
      if (count < LOOP || lastAt < lastFaultAt || isBack) continue;
      const { id } = nodes[node] as NodeView;
      if (this.isSpared(world, id)) continue;
      const when = lastFaultAt > 0 ? ' since the last fault' : '';
      const state = programOn(nodes[node]);
      const server = state && serverOf(state.life);
      const exit = lastExitOf(world, node);
      if (
        exit &&
        (server?.isUnderTest ? mayStayDown(world, node) : excuseOf(world, exit) === 'expected')
      )
        continue;
      // The cause may be the server or our model of Linux, but it is not the user's code.
      if (server && !server.isUnderTest) {
        if (loops.length > 0) continue;
        const what = `${id}, ${server.title}, has failed ${count} times${when}`;
        throw new NotSimulatedError(what + logText(state, last));
      }
      this.judged = true;
      // An entry of this check cannot keep a process alive.
      const { lacksHandler: _lacksHandler, ...identity } = exit
        ? evidenceOf(exit)
        : crashIdentity(state?.program ?? id, last, life?.lastTick, life);
      loops.push({
        message: `${id} is in a crash loop: it has failed ${count} times${when}`,
        facts: [
          { text: (life?.lastTick.crash ?? last).error ?? `exit code ${last.code}`, node: id },
        ],
        ...identity,
      });
    }
    const [first, ...others] = loops;
    return first === undefined ? null : { ...first, others };
  }

  fork(): CrashLoops {
    return Object.assign(new CrashLoops(), this);
  }
}

/** A server under test must also listen again. */
class Restarts extends CrashLoops {
  private absent(world: World): NodeView[] {
    return absentIn(world).filter(({ id }) => !this.isSpared(world, id));
  }

  protected override awaited(world: World): NodeView[] {
    return [...this.absent(world), ...super.awaited(world)];
  }

  override afterEvent(world: World, node: number): Finding | null {
    return super.afterEvent(world, node) ?? stuckStart(world);
  }

  override atEnd(world: World): Finding | null {
    const { now, lastFaultAt, faultsPending } = world;
    const [loop, absent] = [super.atEnd(world), this.absent(world)];
    if (loop !== null || faultsPending > 0) return loop;
    const hung = absent.find((one) => {
      const since = Math.max(lastFaultAt, this.failures.get(one.index)?.lastAt ?? 0);
      return programOn(one)?.ended === null && now >= since + recoveryUs(world);
    });
    if (absent.length > 0) this.judged = hung !== undefined;
    if (hung === undefined) return null;
    const text = `it does not listen${logText(programOn(hung) ?? {}, null)}`;
    return { message: `${hung.id} hangs in its restart`, facts: [{ text, node: hung.id }] };
  }

  override fork(): Restarts {
    return Object.assign(new Restarts(), this);
  }
}

/** Checked at the end of a run: a program must not be in a crash loop. */
export const comesBack: Invariant = {
  id: 'programs/comes-back',
  title: 'a program that a supervisor restarts stays up once faults are over',
  source: 'the rules of supervisors',
  waitsForProgress: true,
  create: () => new CrashLoops(),
};

export const serversComeBack: Invariant = { ...comesBack, create: () => new Restarts() };

/** One of these two checks, for all hosts but those that need not come back. */
export function sparing(check: Invariant, isSpared: IsSpared): Invariant {
  return { ...check, create: (world) => Object.assign(check.create(world), { isSpared }) };
}
