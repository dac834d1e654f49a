/**
 * Counts the votes of the latest leader, for any implementation. A crash may take a vote that was
 * never sent, so no single vote matters, only whether enough voters are bound to that leader. A
 * server in a later term counts as bound, because it cannot vote in the leader's term any more.
 */
import type { Fact, Finding } from '../../../sim/engine/index.ts';
import { isSameData } from '../server.ts';
import { blocks, type Electorates } from './voters.ts';

/** A server after an event. */
export interface Voter {
  readonly node: number;
  readonly name: string;
  readonly event: number;
  readonly role: string;
  readonly term: number;
  /** Null for no vote. Undefined if the server does not show its vote. */
  readonly votedFor: string | null | undefined;
  readonly electorates: Electorates | undefined;
  /** The server has not acted since its start, so its vote comes from its disk. */
  readonly isStarting: boolean;
  /** The last event at which its term and vote are known to be true. */
  readonly trueUntil: number;
}

interface Counted {
  readonly voter: Voter;
  /** Its votes in its term. A running server may clear its vote, or set it to its leader. */
  readonly votes: readonly string[];
  /** The last vote that a restart has taken from it. */
  readonly lost: Voter | null;
  /** It has started in its term and has no vote. A safe server may refuse to vote in that term. */
  readonly mayAbstain: boolean;
}

/** A vote that may be for anyone. No server has this name. */
const UNKNOWN = '';

/** A leader whose voters could elect a second one. */
export interface Shortfall {
  readonly finding: Finding;
  /** False if the leader has not said who votes, or if a rival needs a voter that may abstain. */
  readonly isProven: boolean;
}

export class VoteCount {
  /** The latest leader at its election. */
  leader: Voter | null = null;
  /** By node. */
  private servers: (Counted | undefined)[] = [];

  onChange(voter: Voter): Shortfall | null {
    const before = this.servers[voter.node];
    const counted = countedAfter(before, voter);
    this.servers[voter.node] = counted;
    if (isElected(voter, before?.voter) && voter.term >= (this.leader?.term ?? 0)) {
      // A module may change its lists in place.
      this.leader = { ...voter, electorates: voter.electorates?.map((one) => one.slice()) };
      return this.shortfallOf(this.leader);
    }
    const { leader } = this;
    // A running server can only become bound, so the count falls only with a start or a new proof.
    const mayProve = voter.trueUntil !== before?.voter.trueUntil || before.mayAbstain;
    return leader !== null && (voter.isStarting || mayProve) ? this.shortfallOf(leader) : null;
  }

  fork(): VoteCount {
    const copy = new VoteCount();
    copy.leader = this.leader;
    copy.servers = this.servers.slice();
    return copy;
  }

  private shortfallOf(leader: Voter): Shortfall | null {
    const servers = this.servers.filter((one) => one !== undefined);
    const names = new Set(servers.map(nameOf));
    const unbound = new Set(servers.filter((one) => isUnbound(one, leader, names)));
    // A server that has never left term 0 may be waiting to join.
    const electorates = leader.electorates ?? [
      servers.filter(({ voter, lost }) => voter.term > 0 || lost !== null).map(nameOf),
    ];
    for (const voters of electorates) {
      // A sole voter leads at once, even before its vote is synced.
      if (voters.length < 2 || !blocks(unbound.size, voters)) continue;
      const missing = [...unbound].filter((one) => voters.includes(nameOf(one)));
      if (!blocks(missing.length, voters)) continue;
      // An arbiter has a vote but no log, so the lists leave it out.
      const listed = new Set(electorates.flat());
      if (servers.some((one) => !listed.has(nameOf(one)) && !unbound.has(one))) return null;
      const willing = missing.filter((one) => !one.mayAbstain || one.voter.term < leader.term);
      const isProven = leader.electorates !== undefined && blocks(willing.length, voters);
      return { finding: findingOf(leader, missing), isProven };
    }
    return null;
  }
}

function nameOf({ voter }: Counted): string {
  return voter.name;
}

/** A first leader may be appointed, and a new leader may change the voters at once. */
function isElected(voter: Voter, before: Voter | undefined): boolean {
  if (voter.role !== 'leader' || before?.role !== 'candidate') return false;
  return voter.term === before.term && isSameData(voter.electorates, before.electorates);
}

function countedAfter(before: Counted | undefined, voter: Voter): Counted {
  const { term, votedFor, isStarting } = voter;
  const old = before?.voter;
  const isSameTerm = term === old?.term;
  const hadVote = old !== undefined && typeof old.votedFor === 'string';
  const isLost = isStarting && hadVote && (term < old.term || (isSameTerm && votedFor === null));
  const lost = isLost ? old : (before?.lost ?? null);
  const votes = isSameTerm && !isLost ? (before?.votes ?? []) : [];
  const vote = voteOf(voter);
  const mayAbstain = vote === null && (isStarting || (isSameTerm && before?.mayAbstain === true));
  const isNewVote = vote !== null && !votes.includes(vote);
  return { voter, lost, mayAbstain, votes: isNewVote ? [...votes, vote] : votes };
}

function voteOf({ name, role, votedFor, isStarting }: Voter): string | null {
  if (role === 'leader') return name;
  if (votedFor === null) return null;
  // A server that stores no vote may start with any value that keeps it from voting again.
  return isStarting ? UNKNOWN : (votedFor ?? UNKNOWN);
}

/** Implementations spell votes as they like, so only a server's name is known to be a rival's. */
function isUnbound({ voter, votes }: Counted, leader: Voter, names: ReadonlySet<string>): boolean {
  if (voter.trueUntil < leader.event) return false;
  if (voter.term !== leader.term) return voter.term < leader.term;
  const showsVotes = typeof leader.votedFor === 'string';
  return showsVotes && votes.every((vote) => vote !== leader.name && names.has(vote));
}

function findingOf(leader: Voter, missing: readonly Counted[]): Finding {
  const elected = `${leader.name} was elected leader of term ${leader.term}`;
  const hasLost = ({ lost }: Counted): boolean =>
    lost?.term === leader.term && lost.votedFor === leader.votedFor;
  const forgetful = missing.find(hasLost);
  return {
    message:
      forgetful === undefined
        ? `${elected}, but no majority holds a vote for it`
        : `${elected}, but ${nameOf(forgetful)} lost its vote for it in a restart`,
    facts: [{ text: elected, node: leader.name, event: leader.event }, ...missing.map(factOf)],
    witness: forgetful === undefined ? 'missing' : 'lost',
  };
}

function factOf({ voter: { name, event, term, votedFor } }: Counted): Fact {
  const vote = votedFor === null ? ', without a vote' : `, with a vote for ${votedFor}`;
  const text = `${name} was in term ${term}${votedFor === undefined ? '' : vote}`;
  return { text, node: name, event };
}
