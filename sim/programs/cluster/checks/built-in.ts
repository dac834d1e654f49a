/** The invariants that are checked for all programs, without any rule from the user. */
import { NotSimulatedError } from '../../../engine/index.ts';
import type { Finding, Invariant, Monitor, NodeView, WorldView } from '../../../engine/index.ts';
import type { End } from '../../machine/index.ts';
import { serverOf } from '../phases/processes.ts';
import type { ProgramState } from '../protocol.ts';
import { logText } from '../servers/running.ts';
import { uncaughtAssertionText } from './assertions.ts';

const stateOf = (node: NodeView | undefined) => (node?.state ?? null) as ProgramState | null;

/**
 * An invariant that checks only the node on which the last event ran. It is untested until
 * `isExercised` has been true for a node.
 */
function atNode(
  about: Pick<Invariant, 'id' | 'title' | 'source'>,
  check: (state: ProgramState, id: string, event: number) => Finding | null,
  isExercised: (state: ProgramState) => boolean = () => true,
): Invariant {
  const create = (judged: boolean): Monitor => ({
    get judged() {
      return judged;
    },
    afterEvent({ nodes, eventIndex }, node) {
      const one = nodes[node];
      const state = stateOf(one);
      if (one === undefined || state === null) return null;
      judged ||= isExercised(state);
      return check(state, one.id, eventIndex);
    },
    fork: () => create(judged),
  });
  return { ...about, create: () => create(false) };
}

/** An uncaught error ends a simulated process, as it ends a real one. */
export const noUncaughtError = atNode(
  {
    id: 'programs/no-uncaught-error',
    title: 'no program exits with an error, unless a supervisor restarts it',
    source: 'Node.js: an uncaught error or rejection ends the process',
  },
  ({ ended, restartMs }, node, event) => {
    if (ended === null || ended.code === 0 || restartMs !== null) return null;
    const { code, error, summary } = ended;
    const [first = ''] = (error ?? '').split('\n');
    const how = error === undefined ? `with code ${code}` : `with an uncaught error: ${first}`;
    const assertion = uncaughtAssertionText(error ?? '');
    const what = assertion === null ? `exited ${how}` : `failed its assertion ${assertion}`;
    const message = `${node} ${summary ?? what}`;
    return { message, facts: [{ text: error ?? `exit code ${code}`, node, event }] };
  },
);

/**
 * A stand-in sets `misuse` in its observed state when a client sends what the real service rejects.
 */
export const noMisuse = atNode(
  {
    id: 'programs/no-misuse',
    title: 'no simulated service receives an invalid request',
    source: 'the protocols of the services',
  },
  ({ shown: { misuse } }, node, event) => {
    if (typeof misuse !== 'string') return null;
    return {
      message: `${node} received an invalid request: ${misuse}`,
      facts: [{ text: misuse, node, event }],
    };
  },
  ({ life }) =>
    !life.isUserCode && !serverOf(life) && life.lastTick.acts.some(({ kind }) => kind === 'part'),
);

/** The minimum time that a program gets to recover after the last fault. */
const PATIENCE_US = 1_000_000;

/** A node's failed incarnations since the last fault. */
interface Failures {
  readonly count: number;
  readonly last: End;
  readonly lastAt: number;
  /** The longest time between two of these failures. */
  readonly longestUs: number;
}

/** The fault may cause the first failure, and the second may be a coincidence. */
const LOOP = 3;

/** A node is in a crash loop until it stays up for twice the longest time between its failures. */
class CrashLoops implements Monitor {
  judged = false;
  private failures: ReadonlyMap<number, Failures> = new Map();

  afterEvent({ nodes, now, lastFaultAt }: WorldView, node: number): null {
    const last = stateOf(nodes[node])?.ended ?? null;
    if (last === null || last.code === 0) return null;
    const before = this.failures.get(node);
    const restartUs = 1000 * (stateOf(nodes[node])?.restartMs ?? Infinity);
    // Events that arrive before the supervisor restarts the program see the same failure again.
    if (before !== undefined && now - before.lastAt < Math.max(restartUs, 1)) return null;
    const isSameLoop = before !== undefined && before.lastAt >= lastFaultAt;
    const count = isSameLoop ? before.count + 1 : 1;
    const longestUs = isSameLoop ? Math.max(before.longestUs, now - before.lastAt) : 0;
    this.failures = new Map(this.failures).set(node, { count, last, lastAt: now, longestUs });
    return null;
  }

  atEnd({ nodes, now, lastFaultAt, faultsPending }: WorldView): Finding | null {
    if (faultsPending > 0 || now < lastFaultAt + PATIENCE_US) return null;
    const isRestarted = (one: NodeView) =>
      typeof stateOf(one)?.restartMs === 'number' &&
      (one.incarnation > 0 || this.failures.has(one.index));
    this.judged =
      nodes.some(isRestarted) && nodes.every((one) => (stateOf(one)?.ended?.code ?? 0) === 0);
    for (const [node, { count, last, lastAt, longestUs }] of this.failures) {
      const isBack = now - lastAt > 2 * longestUs || stateOf(nodes[node])?.ended?.code === 0;
      if (count < LOOP || lastAt < lastFaultAt || isBack) continue;
      const { id } = nodes[node] as NodeView;
      const when = lastFaultAt > 0 ? ' since the last fault' : '';
      const state = stateOf(nodes[node]);
      const server = state && serverOf(state.life);
      // The cause may be the server or our model of Linux, but it is not the user's code.
      if (server) {
        const what = `${id}, ${server.title}, has failed ${count} times${when}`;
        throw new NotSimulatedError(what + logText(state, last));
      }
      this.judged = true;
      return {
        message: `${id} is in a crash loop: it has failed ${count} times${when}`,
        facts: [{ text: last.error ?? `exit code ${last.code}`, node: id }],
      };
    }
    return null;
  }

  fork(): CrashLoops {
    return Object.assign(new CrashLoops(), this);
  }
}

/** Checked at the end of a run: a program must not be in a crash loop. */
export const comesBack: Invariant = {
  id: 'programs/comes-back',
  title: 'a program that a supervisor restarts stays up once faults are over',
  source: 'the rules of supervisors',
  create: () => new CrashLoops(),
};
