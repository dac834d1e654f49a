/** The lines of a run in which nodes lie at random. Few of those lies matter to its failure. */
import { list, verb } from '../../../faults/index.ts';
import type { Group, Step } from './step.ts';

/** A random plan has more Byzantine faults than this. Those of one node are then told as one. */
export const MOST_PERIODS = 4;
const LIES: readonly unknown[] = ['lie', 'twin', 'amnesia'];

export function lyingAtTimesText(nodes: readonly string[]): string {
  return `${list(nodes)} ${verb(nodes.length, 'turns', 'turn')} Byzantine`;
}

export const beginsLying = ({ fault }: Step): boolean => fault?.kind === 'byzantine';

const endsLying = ({ fault }: Step): boolean =>
  fault?.kind === 'end' && fault['what'] === 'byzantine';

/** It sends or delivers a lie, or a Byzantine node changes its own state. */
export function hasLie({ steps }: Group): boolean {
  return steps.some(({ fault, isForged }) => isForged === true || LIES.includes(fault?.kind));
}

/** Of many changes of behaviour, only the first of each node keeps a line. */
export function withoutChangesOfBehaviour(groups: readonly Group[]): readonly Group[] {
  if (groups.filter(({ main }) => beginsLying(main)).length <= MOST_PERIODS) return groups;
  const liars = new Set<string>();
  return groups.flatMap((group) => {
    const { main } = group;
    if (!beginsLying(main)) return endsLying(main) ? [] : group;
    const added = main.actors.filter((node) => !liars.has(node));
    for (const node of added) liars.add(node);
    const content = lyingAtTimesText(added);
    return added.length === 0 ? [] : { ...group, main: { ...main, content } };
  });
}
