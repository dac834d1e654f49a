/** The ballots of a user's Paxos or PBFT: numbers, or pairs of a round and a node. */

export interface Ballot {
  readonly round: number;
  /** Null if the ballot is a number. */
  readonly node: string | number | null;
  /** The node as it is compared within a round. */
  readonly rank: string | number | null;
}

/** Below every other ballot. */
export const NO_BALLOT: Ballot = { round: -Infinity, node: null, rank: null };

/**
 * What a ballot may leave open:
 * - `isSwapped`: of two numbers, the round is the one whose name suggests a node.
 * - `isNumeric`: `n2` is below `n10`.
 * - `isTable`: two numbers in `promised` are the ballots of two positions.
 */
export type Choice = 'isSwapped' | 'isNumeric' | 'isTable';
/** Answers a choice. It is asked only if the answer matters for the ballot. */
export type Choose = (choice: Choice) => boolean;

const NODE_FIELD = /node|proposer|leader|owner|server|replica|peer|id$/i;

/** Undefined if the value is no ballot. */
export function readBallot(value: unknown, choose: Choose): Ballot | undefined {
  if (value === null) return NO_BALLOT;
  const parts = typeof value === 'object' ? roundFirst(value, choose) : [value, null];
  const [round, node] = parts;
  if (parts.length !== 2 || typeof round !== 'number' || Number.isNaN(round)) return undefined;
  if (typeof node === 'string') return { round, node, rank: rankOf(node, choose) };
  return node === null || typeof node === 'number' ? { round, node, rank: node } : undefined;
}

function roundFirst(pair: object, choose: Choose): readonly unknown[] {
  if (Array.isArray(pair)) return pair;
  const parts: unknown[] = Object.values(pair);
  if (parts.length !== 2) return [];
  const [first, second] = parts.map((part) => typeof part === 'string');
  if (first || second) return first ? parts.toReversed() : parts;
  const [isFirstNode, isSecondNode] = Object.keys(pair).map((name) => NODE_FIELD.test(name));
  if (isFirstNode === isSecondNode) return [];
  if (parts.includes(null)) return parts[0] === null ? parts.toReversed() : parts;
  const isDocumented = 'round' in pair || 'node' in pair;
  const isSwapped = !isDocumented && parts[0] !== parts[1] && choose('isSwapped');
  return isFirstNode === isSwapped ? parts : parts.toReversed();
}

/** A colon sorts after every digit, so a longer number gets a greater rank. */
function rankOf(node: string, choose: Choose): string {
  if (!/\d\d/.test(node) || !choose('isNumeric')) return node;
  return node.replaceAll(/\d+/g, (digits) => ':'.repeat(digits.length - 1) + digits);
}

export function isBelow(a: Ballot, b: Ballot): boolean {
  if (a.round !== b.round) return a.round < b.round;
  return b.rank !== null && (a.rank === null || a.rank < b.rank);
}

export function isSameBallot(a: Ballot, b: Ballot): boolean {
  return a.round === b.round && a.node === b.node;
}

export function higher(a: Ballot, b = NO_BALLOT): Ballot {
  return isBelow(a, b) ? b : a;
}

export function ballotText({ round, node }: Ballot): string {
  if (round === -Infinity) return 'no ballot';
  return node === null || node === '' ? `ballot ${round}` : `ballot (${round}, ${node})`;
}
