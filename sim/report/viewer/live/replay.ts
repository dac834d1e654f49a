/** Repeats a recorded session. It accepts only actions that the stage would have offered. */
import type { Scene } from '../model/scene.ts';
import type { Action, Recording } from './request.ts';
import type { Session } from './session.ts';

interface Replayed {
  readonly session: Session;
  /** Set if an action is not possible. The session then stands just before that action. */
  readonly problem?: string;
}

/** `begin` makes a new session. */
export function replay(begin: () => Session, { past, nowUs }: Recording): Replayed {
  const session = begin();
  for (const [i, { atUs, action }] of past.entries()) {
    try {
      if (atUs < session.world.now) throw new Error('It is earlier than the one before it.');
      session.go(atUs);
      checkNames(action, session.moment().scene);
      session.act(action);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      // The action may have been performed in part.
      const before = replay(begin, { past: past.slice(0, i), nowUs: atUs });
      return { ...before, problem: `Action ${i + 1} (${action.type}) is not possible. ${reason}` };
    }
  }
  session.go(Math.max(nowUs, session.world.now));
  return { session };
}

/** An action becomes a step of a schedule, in which one word can stand for many nodes. */
function checkNames(action: Action, { nodes }: Scene): void {
  const nodeNamed = (wanted: string) => {
    const found = nodes.find(({ name }) => name === wanted);
    if (found === undefined) throw new Error(`There is no node "${wanted}".`);
    return found;
  };
  if (action.type === 'cut') action.sides.flat().forEach(nodeNamed);
  if (!('node' in action)) return;
  const { timer } = nodeNamed(action.node);
  if (action.type === 'expire' && action.timer !== timer?.name) {
    throw new Error(`${action.node} has no timeout "${action.timer}".`);
  }
}
