/** The actions that time nodes out. Both are empty if they are not possible now. */
import type { Scene, SceneNode } from '../model/scene.ts';
import type { Action } from './request.ts';

export const timeOut = ({ name, status, timer }: SceneNode): Action[] =>
  status === 'up' && timer !== null ? [{ type: 'expire', node: name, timer: timer.name }] : [];

/**
 * Every server stands in the same new term, so none has a vote to give. A leader has no election
 * timer and its vote could decide, so it crashes.
 */
export function splitVote({ nodes }: Scene): Action[] {
  const standing = nodes.filter((node) => timeOut(node).length > 0);
  if (standing.length < 2) return [];
  const term = Math.max(...standing.map(({ epoch }) => epoch)) + 1;
  return [
    ...nodes
      .filter(({ leads }) => leads)
      .map(({ name }): Action => ({ type: 'crash', node: name })),
    ...standing.flatMap((node) =>
      Array.from({ length: term - node.epoch }, () => timeOut(node)).flat(),
    ),
  ];
}
