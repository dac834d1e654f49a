/** What is asked of programs without a line of the user's. */
import type { Finding, Invariant, Monitor, NodeView, WorldView } from '../engine/index.ts';
import type { End } from './inside/part.ts';
import type { ProgramState } from './protocol.ts';

const stateOf = (node: NodeView | undefined) => (node?.state ?? null) as ProgramState | null;

/** An invariant that looks at the node to which something has happened. */
function atNode(
  about: Pick<Invariant, 'id' | 'title' | 'source'>,
  judge: (state: ProgramState, id: string, event: number) => Finding | null,
): Invariant {
  return {
    ...about,
    create: () => ({
      afterEvent({ nodes, eventIndex }, node) {
        const one = nodes[node];
        const state = stateOf(one);
        return one === undefined || state === null ? null : judge(state, one.id, eventIndex);
      },
      fork() {
        return this;
      },
    }),
  };
}

/** An error that nobody catches ends a process, in life as here. */
export const endsWell = atNode(
  {
    id: 'programs/no-uncaught-error',
    title: 'no program ends by an error, unless a supervisor starts it again',
    source: 'Node.js: an uncaught error or rejection ends the process',
  },
  ({ ended, restartMs }, node, event) => {
    if (ended === null || ended.code === 0 || restartMs !== null) return null;
    const { code, error } = ended;
    const [first = ''] = (error ?? '').split('\n');
    const message =
      error === undefined
        ? `${node} ended with the exit code ${code}`
        : `${node} ended by an error that nobody caught: ${first}`;
    return { message, facts: [{ text: error ?? `exit code ${code}`, node, event }] };
  },
);

/** A stand-in shows under `misuse` what the real service would not have understood. */
export const misusesNothing = atNode(
  {
    id: 'programs/no-misuse',
    title: 'no simulated service is asked for what it does not understand',
    source: 'the protocols of the services',
  },
  ({ shown: { misuse } }, node, event) => {
    if (typeof misuse !== 'string') return null;
    return { message: `${node} was misused: ${misuse}`, facts: [{ text: misuse, node, event }] };
  },
);

/** So long a program has after the last fault, at least. */
const PATIENCE_US = 1_000_000;

/** The lives of a node that have failed since the last fault. */
interface Failures {
  readonly count: number;
  readonly last: End;
  readonly lastAt: number;
  /** The longest time from one of them to the next. */
  readonly longestUs: number;
}

/** The first failure may be the fault's, and one more bad luck. */
const LOOP = 3;

/** A node is in a crash loop until it lasts twice as long as it did between two failures. */
class CrashLoops implements Monitor {
  judged = false;
  private failures: ReadonlyMap<number, Failures> = new Map();

  afterEvent({ nodes, now, lastFaultAt }: WorldView, node: number): null {
    const last = stateOf(nodes[node])?.ended ?? null;
    if (last === null || last.code === 0) return null;
    const before = this.failures.get(node);
    const restartUs = 1000 * (stateOf(nodes[node])?.restartMs ?? Infinity);
    // What arrives while it waits for its supervisor finds the same end.
    if (before !== undefined && now - before.lastAt < Math.max(restartUs, 1)) return null;
    const goesOn = before !== undefined && before.lastAt >= lastFaultAt;
    const count = goesOn ? before.count + 1 : 1;
    const longestUs = goesOn ? Math.max(before.longestUs, now - before.lastAt) : 0;
    this.failures = new Map(this.failures).set(node, { count, last, lastAt: now, longestUs });
    return null;
  }

  atEnd({ nodes, now, lastFaultAt, faultsPending }: WorldView): Finding | null {
    if (faultsPending > 0 || now < lastFaultAt + PATIENCE_US) return null;
    this.judged = nodes.every((one) => (stateOf(one)?.ended?.code ?? 0) === 0);
    for (const [node, { count, last, lastAt, longestUs }] of this.failures) {
      const isBack = now - lastAt > 2 * longestUs || stateOf(nodes[node])?.ended?.code === 0;
      if (count < LOOP || lastAt < lastFaultAt || isBack) continue;
      const { id } = nodes[node] as NodeView;
      const when = lastFaultAt > 0 ? ' since the last fault' : '';
      this.judged = true;
      return {
        message: `${id} does not come back: it has failed ${count} times${when}`,
        facts: [{ text: last.error ?? `exit code ${last.code}`, node: id }],
      };
    }
    return null;
  }

  fork(): CrashLoops {
    return Object.assign(new CrashLoops(), this);
  }
}

/** Asked at the end: a supervisor that starts a program again and again helps nobody. */
export const comesBack: Invariant = {
  id: 'programs/comes-back',
  title: 'a program that a supervisor starts again runs when faults are over',
  source: 'the rules of supervisors',
  create: () => new CrashLoops(),
};
