/** The ballots of a user's Paxos or PBFT: numbers, or pairs of a round and a node. */

export interface Ballot {
  readonly round: number;
  /** Null if the ballot is a number. */
  readonly node: string | number | null;
}

/** Below every other ballot. */
export const NO_BALLOT: Ballot = { round: -Infinity, node: null };

const NODE_FIELD = /node|proposer|leader|owner|server|replica|peer|id$/i;

/** Undefined if the value is no ballot. */
export function readBallot(value: unknown): Ballot | undefined {
  if (value === null) return NO_BALLOT;
  const parts = typeof value === 'object' ? roundFirst(value) : [value, null];
  const [round, node] = parts;
  if (parts.length !== 2 || typeof round !== 'number' || Number.isNaN(round)) return undefined;
  const isNode = node === null || typeof node === 'string' || typeof node === 'number';
  return isNode ? { round, node } : undefined;
}

function roundFirst(pair: object): readonly unknown[] {
  if (Array.isArray(pair)) return pair;
  const parts: unknown[] = Object.values(pair);
  if (parts.length !== 2) return [];
  const [first, second] = parts.some((part) => typeof part === 'string')
    ? parts.map((part) => typeof part === 'string')
    : Object.keys(pair).map((name) => NODE_FIELD.test(name));
  if (first === second) return [];
  return first ? parts.toReversed() : parts;
}

export function isBelow(a: Ballot, b: Ballot): boolean {
  if (a.round !== b.round) return a.round < b.round;
  return b.node !== null && (a.node === null || a.node < b.node);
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
