/**
 * A leader has the votes of a majority. This file decides which reports the count can believe: a
 * report may be late, and a new process may report before it has loaded its state.
 */
import type { Finding } from '../../../sim/engine/index.ts';
import { electionSafety } from '../election-safety.ts';
import { NONE } from '../server.ts';
import { hasOwnQuorum, type Report, type Step, type StepChecker, type StepRule } from './rule.ts';
import { VoteCount } from './vote-count.ts';
import { isCountExcused } from './voters.ts';

export const leaderHasVotes: StepRule = {
  id: 'raft/leader-has-votes',
  title: 'a majority has voted for the latest leader, and remembers that after a restart',
  source: 'Raft (extended), Figure 2 (persistent state; rules for candidates), §5.2',
  protects: electionSafety.id,
  needs: 'electorates',
  check: () => new LeaderHasVotes(),
};

/** What is known about a server's latest process. Replaced, never changed. */
interface Process {
  /** The server's first report in the run, which shows it without any stored state. */
  readonly blank: Report;
  /** The stored term that the process has reported before any message reached it, or NONE. */
  readonly loadedTerm: number;
  /** See `Voter`. NONE while the process may still be loading its state. */
  readonly trueUntil: number;
}

class LeaderHasVotes implements StepChecker {
  judged = false;
  private count = new VoteCount();
  /** By node. */
  private processes: (Process | undefined)[] = [];

  onReport(step: Step): Finding | null {
    const { report, previous } = step;
    const { node, name, event, observation } = report;
    const { role, epoch: term, electorates } = observation;
    if (hasOwnQuorum(report)) return null;
    const before = this.processes[node];
    // A wrapper script, or the program itself, can restart a server without Schism's knowledge.
    const isNew = !step.isSameProcess || term < (previous?.observation.epoch ?? 0);
    const process = isNew || before === undefined ? started(step, before) : running(step, before);
    if (process === before && isSameVoter(report, previous)) return null;
    this.processes[node] = process;
    const { trueUntil } = process;
    const isStarting = isNew || (trueUntil === NONE && !step.hasHeard);
    const votedFor = voteIn(report, process.blank);
    const voter = { node, name, event, role, term, votedFor, electorates, isStarting, trueUntil };
    const shortfall = this.count.onChange(voter);
    this.judged ||= this.count.leader?.electorates !== undefined;
    if (shortfall === null || isCountExcused(step.world)) return null;
    if (shortfall.isProven) return shortfall.finding;
    step.suspect('votes-missing', () => shortfall.finding);
    return null;
  }

  fork(): StepChecker {
    const own = { count: this.count.fork(), processes: this.processes.slice() };
    return Object.assign(new LeaderHasVotes(), this, own);
  }
}

function isSameVoter({ observation: now }: Report, previous: Report | undefined): boolean {
  const before = previous?.observation;
  return (
    now.epoch === before?.epoch && now.role === before.role && now.votedFor === before.votedFor
  );
}

/** No server votes in term 0, so what it reports there is its word for no vote. */
function voteIn({ observation }: Report, blank: Report): string | null | undefined {
  const { votedFor, hasNoVote } = observation;
  if (votedFor === undefined) return hasNoVote === true ? null : undefined;
  return blank.observation.epoch === 0 && votedFor === blank.observation.votedFor ? null : votedFor;
}

function started(step: Step, before: Process | undefined): Process {
  const { report, isCurrent, isSameProcess } = step;
  const blank = before?.blank ?? report;
  const isLoaded = before === undefined || (!isSameProcess && showsStoredState(report, blank));
  const trueUntil = isCurrent && isLoaded ? Infinity : NONE;
  return { blank, loadedTerm: loadedTermIn(step, blank), trueUntil };
}

function running(step: Step, process: Process): Process {
  const { blank, loadedTerm, trueUntil } = process;
  const { report, previous = report, isCurrent, hasHeard } = step;
  if (trueUntil === Infinity) return process;
  const { state, observation } = report;
  const isNewTerm = state.currentTerm > previous.state.currentTerm;
  const campaigns = isNewTerm && observation.role === 'candidate';
  const follows =
    hasHeard && state.currentTerm === loadedTerm && state.commitIndex > previous.state.commitIndex;
  // The term and the vote may come in two reports.
  if (follows || (campaigns && (isCurrent || observation.votedFor === report.name))) {
    return { blank, loadedTerm: NONE, trueUntil: isCurrent ? Infinity : report.event };
  }
  if (!isNewTerm) return process;
  return { blank, loadedTerm: loadedTermIn(step, blank), trueUntil: NONE };
}

function loadedTermIn({ report, hasHeard }: Step, blank: Report): number {
  return !hasHeard && showsStoredState(report, blank) ? report.state.currentTerm : NONE;
}

/** A server with another role, such as 'recovering', may not vote yet. */
function showsStoredState({ state, observation }: Report, { state: blank }: Report): boolean {
  if (observation.role !== 'follower') return false;
  return state.currentTerm > blank.currentTerm || state.lastIndex > blank.lastIndex;
}
