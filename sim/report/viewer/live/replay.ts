/** Repeats a recorded session. It accepts only actions that the stage would have offered. */
import type { Scene } from '../model/scene.ts';
import type { Action, Recording } from './request.ts';
import type { Session } from './session.ts';

/** `session` must be new. Throws if an action is not possible. */
export function replay(session: Session, { past, nowUs }: Recording): void {
  for (const [i, { atUs, action }] of past.entries()) {
    try {
      if (atUs < session.world.now) throw new Error('It is earlier than the one before it.');
      session.go(atUs);
      checkNames(action, session.moment().scene);
      session.act(action);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      throw new Error(`Action ${i + 1} (${action.type}) is not possible. ${reason}`, {
        cause: error,
      });
    }
  }
  session.go(Math.max(nowUs, session.world.now));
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
