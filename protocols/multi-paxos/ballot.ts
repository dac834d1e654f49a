/**
 * Ballots are (round, node) pairs encoded as one integer, which is cheap to compare, hash and send.
 * Paxos Made Simple §2.2: different proposers choose from disjoint sets of numbers.
 */

/** round × 10 000 + the node's 1-based position (n1 is 1, n2 is 2, and so on). */
export type Ballot = number;

/** Lower than every ballot. Means that nothing was promised or accepted. */
export const noBallot: Ballot = 0;

const NODES = 10_000;

/** `position` counts from 0. */
export function ballotOf(round: number, position: number): Ballot {
  return round * NODES + position + 1;
}

export function roundOf(ballot: Ballot): number {
  return Math.floor(ballot / NODES);
}

/** `3.n2`: the third round of n2. */
export function describeBallot(ballot: Ballot): string {
  return ballot === noBallot ? '0' : `${roundOf(ballot)}.n${ballot % NODES}`;
}

/**
 * Converts a ballot to a protocol-independent epoch, which grows by about one per leader change.
 * The round is the integer part and the node the fraction: with up to nine nodes, 3.n2 is 3.2.
 */
export function epochOf(ballot: Ballot, nodes: number): number {
  let scale = 10;
  while (scale <= nodes) scale *= 10;
  return (roundOf(ballot) * scale + (ballot % NODES)) / scale;
}
