/** The words and colours of the picture. They follow each protocol's paper. */
import type { GridCell } from '../../model/grid.ts';
import { termColour } from '../../model/palette.ts';
import type { Scene, SceneNode } from '../../model/scene.ts';
import { isPlaceholder } from '../../model/votes.ts';

/** Paxos and PBFT argue about values. Raft argues about terms. */
export const isByValue = ({ protocol }: Scene): boolean =>
  protocol === 'multi-paxos' || protocol === 'pbft';

export const isNoOp = (text: string): boolean => text === 'no-op' || text === 'null request';

/** Other cells are the fields of a state. */
export const isEntry = ({ at, epoch }: GridCell): boolean =>
  typeof at === 'number' || epoch !== undefined;

export const hasTick = (cell: GridCell): boolean => isEntry(cell) && cell.stage === 'decided';

/** Values are numbered as they appear, because a hash could give two rivals one colour. */
const numbers = new Map<string, number>();

/** The colour of an entry, or of what a message carries. Null if that is no client's value. */
export function valueColour(text: string): string | null {
  // A batch has the colour of its first request.
  const [value = ''] = text.split(/, | \+\d+$/);
  if (value === '' || isNoOp(value) || isPlaceholder(value)) return null;
  const number = numbers.get(value) ?? numbers.size;
  numbers.set(value, number);
  return termColour(number);
}

/** `leader`, `acceptor`, `down`. */
export function stateWord({ protocol }: Scene, { status, role }: SceneNode): string {
  if (status !== 'up') return status;
  if (protocol !== 'multi-paxos') return role;
  return role === 'follower' ? 'acceptor' : 'proposer';
}

/** Whether `t2` is known to mean term 2. */
export const hasTerms = ({ panel }: Scene): boolean => panel.symbols?.['t2'] === 'term 2';

/** `term 2` for `t2`, and `view 1` for `v1`. */
export function epochWords(scene: Scene, text: string): string {
  if (scene.protocol === 'pbft') return text.replace(/^v/, 'view ');
  return hasTerms(scene) ? text.replace(/^t(?=\d)/, 'term ') : text;
}

export const foldedWord = ({ protocol }: Scene): string =>
  protocol === 'pbft' ? 'stable' : 'snapshot';
