/**
 * Recognises one hang of HashiCorp's Raft. A follower's log conflicts with the leader's just after
 * the follower's snapshot. The library looks for the previous entry only in the log, which no
 * longer has it, so the follower refuses the leader's entries forever.
 */
import type { Violation } from '../../sim/engine/index.ts';

/** What a server of the scenario reports. */
export interface Member {
  readonly id: string;
  readonly role?: string;
  readonly term?: number;
  readonly commitIndex?: number;
  readonly snapshot?: { readonly lastIncludedIndex: number };
  readonly log?: readonly { readonly term: number }[];
}

const snapshotIndex = ({ snapshot }: Member): number => snapshot?.lastIncludedIndex ?? 0;

function termAt(member: Member, index: number): number | undefined {
  return member.log?.[index - snapshotIndex(member) - 1]?.term;
}

function refusesForever(follower: Member, leader: Member): boolean {
  const previous = snapshotIndex(follower);
  if (follower.term !== leader.term || previous === 0) return false;
  const own = termAt(follower, previous + 1);
  const wanted = termAt(leader, previous + 1);
  return own !== undefined && wanted !== undefined && own !== wanted;
}

/** Whether such a follower exists at the end of a run, and explains its violation. */
export function isHangAfterSnapshot(
  { invariant, message }: Pick<Violation, 'invariant' | 'message'>,
  members: readonly Member[],
): boolean {
  const leader = members.find(({ role }) => role === 'leader');
  const stuck = leader && members.find((member) => refusesForever(member, leader));
  if (leader === undefined || stuck === undefined) return false;
  const blocksLeader = (leader.commitIndex ?? 0) <= snapshotIndex(stuck);
  switch (invariant) {
    case 'eventually/a-leader-commits':
      return blocksLeader;
    case 'eventually/every-member-catches-up':
      return message.includes(`${stuck.id} has not applied`);
    default:
      return false;
  }
}
