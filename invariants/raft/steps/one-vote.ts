/**
 * A server votes once in a term. Implementations spell names and "no vote" as they like, so a value
 * of `votedFor` counts only if a candidate has reported it as its own vote.
 */
import type { Finding } from '../../../sim/engine/index.ts';
import { electionSafety } from '../election-safety.ts';
import type { Report, Step, StepChecker, StepRule } from './rule.ts';

export const oneVotePerTerm: StepRule = {
  id: 'raft/one-vote-per-term',
  title: 'a server votes for at most one candidate in a term',
  source: 'Raft (extended), Figure 2 (RequestVote, step 2), §5.2',
  protects: electionSafety.id,
  needs: 'votedFor',
  check: () => new OneVotePerTerm(),
};

interface Vote {
  readonly candidate: string;
  readonly by: Report;
}

interface DoubleVote {
  readonly first: Vote;
  readonly second: Vote;
}

/** What is known about one term. Replaced, never changed. */
interface Election {
  readonly term: number;
  readonly candidates: readonly Vote[];
  readonly winner: string | null;
  readonly doubleVotes: readonly DoubleVote[];
}

/** How many terms are remembered, and how many double votes in each. */
const REMEMBERED = 16;

class OneVotePerTerm implements StepChecker {
  judged = false;
  private elections: readonly Election[] = [];
  /** By node, the last vote of its running process in its current term. */
  private votes: (Vote | undefined)[] = [];
  /** What servers report in term 0, in which no server votes. */
  private noVote: string | undefined;

  onReport(step: Step): Finding | null {
    const { report, previous } = step;
    const { votedFor, epoch: term, role } = report.observation;
    if (term === 0) this.noVote = votedFor;
    const before = previous?.observation;
    const isSameTerm = term === before?.epoch;
    if (!isSameTerm) this.votes[report.node] = undefined;
    const first = this.votes[report.node];
    // A vote may be reported before it is synced, and then be lost without ever being sent.
    if (!step.isSameProcess) this.votes[report.node] = undefined;
    if (votedFor === undefined && first === undefined) return null;
    const hasChanged = votedFor !== before?.votedFor;
    if (isSameTerm && !hasChanged && role === before.role && step.isSameProcess) return null;

    let election = this.electionOf(term);
    const isOwn = role === 'leader' || (role === 'candidate' && !isSameTerm);
    // An unchanged value may be left over from an earlier term.
    const isOfTerm = hasChanged || isOwn || first !== undefined;
    if (votedFor !== undefined && votedFor !== this.noVote && isOfTerm) {
      const vote = { candidate: votedFor, by: report };
      this.judged = true;
      this.votes[report.node] = first?.candidate === votedFor ? first : vote;
      if (isOwn) election = withCandidate(election, vote);
      if (first !== undefined && first.candidate !== votedFor && step.isSameProcess) {
        const doubleVotes = [...election.doubleVotes, { first, second: vote }].slice(-REMEMBERED);
        election = { ...election, doubleVotes };
      }
    }
    // A leader may have cleared its own vote.
    if (role === 'leader' && first !== undefined)
      election = withCandidate(election, { ...first, by: report });
    const others = this.elections.filter((one) => one.term !== term);
    this.elections = [...others, election].slice(-REMEMBERED);

    const isWithdrawn = first !== undefined && hasChanged && isForCandidate(first, election);
    const wasUnseen = !step.isSameProcess && step.keptUntil < (first?.by.event ?? 0);
    if (isWithdrawn && !wasUnseen && votedFor !== election.winner) {
      step.suspect('vote-changed', () => withdrawalOf(first, report));
    }
    const proven = election.doubleVotes.find((one) => isProven(one, election, step));
    return proven === undefined ? null : findingOf(proven, term);
  }

  fork(): StepChecker {
    return Object.assign(new OneVotePerTerm(), this, { votes: this.votes.slice() });
  }

  private electionOf(term: number): Election {
    const known = this.elections.find((one) => one.term === term);
    return known ?? { term, candidates: [], winner: null, doubleVotes: [] };
  }
}

function withCandidate(election: Election, own: Vote): Election {
  const known = election.candidates.find(({ by }) => by.node === own.by.node);
  const candidates = known === undefined ? [...election.candidates, own] : election.candidates;
  const winner = own.by.observation.leads ? (known ?? own).candidate : election.winner;
  return { ...election, candidates, winner };
}

function isForCandidate({ candidate }: Vote, { candidates }: Election): boolean {
  return candidates.some((one) => one.candidate === candidate);
}

/**
 * Some correct servers set `votedFor` to the leader when they hear from it, and that leader's
 * report may be late. So a second value is a vote only if it cannot name the leader.
 */
function isProven({ first, second }: DoubleVote, election: Election, step: Step): boolean {
  if (!isForCandidate(first, election) || !isForCandidate(second, election)) return false;
  return election.winner === null ? step.isCurrent : election.winner !== second.candidate;
}

function findingOf({ first, second }: DoubleVote, term: number): Finding {
  const { name } = first.by;
  return {
    message: `${name} voted for both ${first.candidate} and ${second.candidate} in term ${term}`,
    facts: [first, second].map(({ candidate, by }) => ({
      text: `${name} voted for ${candidate} in term ${term}`,
      node: name,
      event: by.event,
    })),
  };
}

function withdrawalOf({ candidate, by }: Vote, { name, event, observation }: Report): Finding {
  const vote = `${name} voted for ${candidate} in term ${observation.epoch}`;
  const later = observation.votedFor === undefined ? 'no vote' : `votedFor ${observation.votedFor}`;
  return {
    message: `${vote}, and then reported ${later}`,
    facts: [
      { text: vote, node: name, event: by.event },
      { text: `${name} then reported ${later}`, node: name, event },
    ],
  };
}
