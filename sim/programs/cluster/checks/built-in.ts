/** The invariants that are checked for all programs, without any rule from the user. */
import { crashIdentity } from './crash-key.ts';
import type { Finding, Invariant, Monitor, NodeView, World } from '../../../engine/index.ts';
import { UNSETTLED_WARNING } from '../../machine/index.ts';
import { serverOf } from '../phases/processes.ts';
import type { ProgramState } from '../protocol.ts';
import { crashText } from './survival.ts';
import { loggedAtExit, swallowedBy } from './exit-kind.ts';
import { SupervisedExits, type Unexcused } from './supervised.ts';

const stateOf = (node: NodeView | undefined) => (node?.state ?? null) as ProgramState | null;

/**
 * An invariant that checks only the node on which the last event ran. It is untested until
 * `isExercised` has been true for a node.
 */
function atNode(
  about: Pick<Invariant, 'id' | 'title' | 'source'>,
  check: (state: ProgramState, id: string, event: number) => Finding | null,
  isExercised: (state: ProgramState) => boolean,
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

/** Describes the failed end of the node's process; null if it runs, or has ended well. */
function failedExit(
  { ended, program, life }: ProgramState,
  node: string,
  event: number,
): Finding | null {
  if (ended === null || ended.code === 0) return null;
  const { code, error, summary } = life.lastTick.crash ?? ended;
  const what = error === undefined ? `exited with code ${code}` : crashText(error);
  const isStuck = ended.isDone === true && life.lastTick.stderr.includes(UNSETTLED_WARNING);
  const why = isStuck ? ': it hangs in a top-level await, with nothing left to run' : '';
  const message = `${node} ${summary ?? what}${why}`;
  const facts = [{ text: error ?? `exit code ${code}`, node, event }];
  const identity = crashIdentity(program, ended, life.lastTick, life);
  return { message, facts, ...identity, endsRun: true };
}

const UNEXCUSED: Readonly<Record<Unexcused, string>> = {
  defect: 'this error shows a defect, which its `restart` does not excuse',
  'in service': 'it had started, and its `restart` excuses only a failed start',
  'no fault': 'it had started, and there was no fault, so its `restart` does not excuse this',
};

class Exits implements Monitor {
  judged = false;
  private supervised = new SupervisedExits();

  afterEvent(world: World, index: number): Finding | null {
    const node = world.nodes[index];
    const state = stateOf(node);
    if (node === undefined || state === null) return null;
    this.judged = true;
    if (state.restartMs === null) return failedExit(state, node.id, world.eventIndex);
    this.supervised.afterEvent(world, index);
    const why = this.supervised.unexcusedAt(index);
    if (why === null) return null;
    const exit = failedExit(state, node.id, world.eventIndex);
    const text = UNEXCUSED[why];
    // The exit of a handler shows no error by itself.
    const handled = state.ended?.error === undefined ? swallowedBy(state) : undefined;
    const texts = handled === undefined ? [text] : [handled, text];
    const facts = texts.map((one) => ({ text: one, node: node.id }));
    const logged = why === 'defect' && handled === undefined ? loggedAtExit(state) : undefined;
    const cause = logged === undefined ? '' : ` after it logged ${logged}`;
    return exit && { ...exit, message: exit.message + cause, facts: [...exit.facts, ...facts] };
  }

  tallied(): readonly string[] {
    return this.supervised.facts;
  }

  fork(): Exits {
    return Object.assign(new Exits(), this, { supervised: this.supervised.fork() });
  }
}

/** An uncaught error ends a simulated process, as it ends a real one. */
export const noUncaughtError: Invariant = {
  id: 'programs/no-uncaught-error',
  title: 'no program exits with an error, unless its supervisor excuses that',
  source: 'Node.js: an uncaught error or rejection ends the process',
  canContinue: true,
  create: () => new Exits(),
};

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
