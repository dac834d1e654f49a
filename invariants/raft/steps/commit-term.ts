/**
 * A leader commits by counting only entries of its own term (Figure 8). This file decides what the
 * reports prove about the voters' logs at the time of a commit.
 */
import type { Finding } from '../../../sim/engine/index.ts';
import { leaderCompleteness } from '../leader-completeness.ts';
import { isSameData, NONE } from '../server.ts';
import { endsInEarlierTerm, hasEntry, wrongOldCommit, type Commit } from './old-commit.ts';
import {
  hasOwnQuorum,
  showsLog,
  type Report,
  type Step,
  type StepChecker,
  type StepRule,
} from './rule.ts';
import { blocks, isCountExcused } from './voters.ts';

export const commitInOwnTerm: StepRule = {
  id: 'raft/commit-in-own-term',
  title: 'a leader commits by counting copies only entries of its own term',
  source: 'Raft (extended), Figure 2 (rules for leaders), §5.4.2, Figure 8',
  protects: leaderCompleteness.id,
  needs: 'electorates',
  check: () => new CommitInOwnTerm(),
};

/** A report that shows a server's log. */
interface Witness {
  readonly report: Report;
  /** The highest index that it had reported. A shorter log may be one that is still loading. */
  readonly longest: number;
}

/** A commit of an earlier term that is not proven wrong yet. */
interface Doubt extends Commit {
  /** False if the leader has not said who votes. */
  readonly namesVoters: boolean;
  /** For each server, the first log that is known not to be older than the commit. */
  readonly witnesses: readonly Witness[];
}

class CommitInOwnTerm implements StepChecker {
  judged = false;
  private highestCommit = 0;
  private doubt: Doubt | null = null;
  /** By node, see `Witness`. */
  private longest: number[] = [];
  /** By node, its log when it entered its term. */
  private entering: (Witness | undefined)[] = [];

  onReport(step: Step): Finding | null {
    const { report, previous } = step;
    const { node, state, observation } = report;
    this.longest[node] = Math.max(this.longest[node] ?? 0, state.lastIndex);
    if (state.currentTerm !== previous?.state.currentTerm && showsLog(step)) {
      this.entering[node] = this.witnessOf(report);
    }
    const isFirst = state.commitIndex > this.highestCommit;
    this.highestCommit = Math.max(this.highestCommit, observation.decided, state.commitIndex);
    if (isFirst && isLeadersCount(step)) {
      this.judged ||= observation.electorates !== undefined;
      if (endsInEarlierTerm(state)) return this.judge(this.doubtIn(step), step);
    }
    const { doubt } = this;
    if (doubt === null || !showsLog(step)) return null;
    if (doubt.witnesses.some((one) => one.report.node === node)) return null;
    return this.judge({ ...doubt, witnesses: [...doubt.witnesses, this.witnessOf(report)] }, step);
  }

  fork(): StepChecker {
    const own = { longest: this.longest.slice(), entering: this.entering.slice() };
    return Object.assign(new CommitInOwnTerm(), this, own);
  }

  private witnessOf(report: Report): Witness {
    return { report, longest: this.longest[report.node] ?? 0 };
  }

  private doubtIn({ report, reports, isCurrent }: Step): Doubt {
    const { name, event, state, observation } = report;
    const servers = reports.filter((one) => one !== undefined);
    // A server in term 0 may be waiting to join.
    const members = servers.filter((one) => one.state.currentTerm > 0).map((one) => one.name);
    return {
      name,
      event,
      state,
      electorates: observation.electorates ?? [members],
      namesVoters: observation.electorates !== undefined,
      witnesses: (isCurrent ? servers : [report]).map((one) => this.witnessOf(one)),
    };
  }

  private judge(doubt: Doubt, step: Step): Finding | null {
    this.doubt = step.isCurrent ? null : doubt;
    const finding = wrongOldCommit(doubt, (...entry) => lacks(doubt.witnesses, ...entry));
    if (finding === null || isCountExcused(step.world)) return null;
    if (doubt.namesVoters && (step.isCurrent || this.wasOnMinority(doubt))) return finding;
    step.suspect('old-term-committed', () => finding);
    return null;
  }

  /** Otherwise an earlier leader may have committed the entry, and never reported that. */
  private wasOnMinority({ state, electorates, witnesses }: Doubt): boolean {
    const { log, commitIndex: index, currentTerm } = state;
    const inTerm = [...witnesses, ...this.entering].filter(
      (one): one is Witness => one !== undefined && one.report.state.currentTerm >= currentTerm,
    );
    const lacked = (voter: string): boolean => lacks(inTerm, voter, index, log.termAt(index));
    return electorates.every((voters) => blocks(voters.filter(lacked).length, voters));
  }
}

/** Whether the server has raised its commit index as a leader, by a majority of the same voters. */
function isLeadersCount({ report, previous }: Step): boolean {
  const { state, observation } = report;
  if (state.leads === NONE || previous?.state.leads !== state.leads) return false;
  if (hasOwnQuorum(report)) return false;
  // A commit index may be reported before its entry.
  if (observation.decided !== state.commitIndex) return false;
  return isSameData(observation.electorates, previous.observation.electorates);
}

function lacks(witnesses: readonly Witness[], voter: string, index: number, term: number): boolean {
  return witnesses.some(({ report: { name, state }, longest }) => {
    if (name !== voter || hasEntry(state.log, index, term)) return false;
    return index <= state.lastIndex || index > longest;
  });
}
