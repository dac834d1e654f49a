/**
 * A leader commits only what a majority holds. Logs do not show who votes, so only a leader that
 * reports its `electorates` can be proven wrong.
 */
import { isObject } from '../../../sim/engine/index.ts';
import type { Fact, Finding, World, WorldView } from '../../../sim/engine/index.ts';
import { aboutEntry } from '../facts.ts';
import { leaderCompleteness } from '../leader-completeness.ts';
import { isSameData, NONE } from '../server.ts';
import { hasEntry } from './old-commit.ts';
import {
  hasOwnQuorum,
  showsLog,
  type Report,
  type Step,
  type StepChecker,
  type StepRule,
} from './rule.ts';
import { blocks, isCountExcused } from './voters.ts';

export const commitOnMajority: StepRule = {
  id: 'raft/commit-on-majority',
  title: 'a leader commits an entry only if a majority of the voters holds it',
  source: 'Raft (extended), Figure 2 (rules for leaders), §5.3; §6 for joint consensus',
  protects: leaderCompleteness.id,
  needs: 'electorates',
  check: () => new CommitOnMajority(),
};

type Electorates = Report['observation']['electorates'];

/** A leader's commit of an entry of its own term. No correct server ever removes such an entry. */
interface Commit {
  readonly index: number;
  readonly term: number;
  readonly by: Report;
  readonly electorates: Electorates;
}

/** A commit for which one electorate has not reported a majority. */
interface Doubt extends Commit {
  readonly voters: readonly string[];
  /** The voters that may hold the entry without having reported it. */
  readonly unknown: readonly string[];
  /** The reports which prove that a voter did not hold it. */
  readonly lacking: readonly Report[];
}

interface Configuration {
  /** A copy, because a module may change its lists in place. */
  readonly electorates: Electorates;
  /** The server's last index when it first reported them. Other voters may commit up to there. */
  readonly since: number;
}

/** Bounds the work for a run in which some voters never report. */
const MOST_DOUBTS = 16;
const MOST_APPENDS = 32;

class CommitOnMajority implements StepChecker {
  judged = false;
  private latest: Commit | null = null;
  private doubts: readonly Doubt[] = [];
  /** The last reports in which a leader's log grew. */
  private appends: readonly Report[] = [];
  /** A commit that looks wrong unless one of these servers has the entry in its next report. */
  private awaited: { readonly commit: Commit; readonly servers: readonly Report[] } | null = null;
  /** The nodes that have held the latest commit's entry, and have lost it. Replaced. */
  private losers: readonly number[] = [];
  /** By node. */
  private configurations: (Configuration | undefined)[] = [];

  onReport(step: Step): Finding | null {
    const { node, observation, state } = step.report;
    if (!isSameData(this.configurations[node]?.electorates, observation.electorates)) {
      const electorates = observation.electorates?.map((voters) => voters.slice());
      this.configurations[node] = { electorates, since: state.lastIndex };
    }
    if (observation.leads && state.lastIndex > (step.previous?.state.lastIndex ?? 0)) {
      this.appends = [...this.appends, step.report].slice(-MOST_APPENDS);
    }
    if (this.awaited !== null) this.awaitReports(this.awaited.commit, this.awaited.servers, step);
    const commit = commitIn(step, this.configurations[node]);
    const { latest } = this;
    if (commit !== null) this.onCommit(commit, step);
    else if (latest !== null) {
      const isLost = isLostIn(step, latest);
      if (isLost) this.losers = [...this.losers, node];
      if (this.losers.includes(node) && isLossProven(step, latest)) return lossOf(latest, step);
      if (isLost) step.suspect('entry-lost', () => lossOf(latest, step));
    }
    if (this.doubts.length === 0) return null;
    this.doubts = this.doubts
      .map((doubt) => withReport(doubt, step))
      .filter(({ voters, unknown, lacking }) => blocks(unknown.length + lacking.length, voters))
      .slice(-MOST_DOUBTS);
    const proven = this.doubts.find(({ voters, lacking }) => blocks(lacking.length, voters));
    return proven === undefined ? null : findingOf(proven);
  }

  fork(): StepChecker {
    const configurations = this.configurations.slice();
    return Object.assign(new CommitOnMajority(), this, { configurations });
  }

  /** A thread may be interrupted between its reply and its report, which deserves no warning. */
  private mayHaveReceived(commit: Commit, step: Step): Report[] {
    if (step.isCurrent) return [];
    const append = this.appends.find((one) => holds(one, commit)) ?? commit.by;
    return lackingIn(step, commit).filter(
      ({ node }) => (step.heardAt[node] ?? NONE) > append.event,
    );
  }

  private awaitReports(commit: Commit, from: readonly Report[], step: Step): void {
    const servers = from.filter(({ node }) => node !== step.report.node);
    this.awaited = null;
    if (canBeOutvoted(commit, step, servers)) {
      step.suspect('commit-on-minority', () => minorityOf(commit, step));
    } else if (canBeOutvoted(commit, step)) this.awaited = { commit, servers };
  }

  private onCommit(commit: Commit, step: Step): void {
    const { electorates = [] } = commit;
    this.latest = commit;
    this.losers = [];
    if (canBeOutvoted(commit, step))
      this.awaitReports(commit, this.mayHaveReceived(commit, step), step);
    const isServer = (name: string): boolean => step.reports.some((one) => one?.name === name);
    const groups = electorates.filter((voters) => voters.some(isServer));
    if (groups.length === 0) return;
    this.judged = true;
    this.doubts = [...this.doubts, ...groups.map((voters) => doubtOf(commit, voters, step))];
  }
}

function commitIn({ report, previous }: Step, configuration?: Configuration): Commit | null {
  const { leads: term, commitIndex: index, log } = report.state;
  if (term === NONE || index <= (previous?.state.commitIndex ?? 0)) return null;
  if (hasOwnQuorum(report)) return null;
  const { electorates, since = 0 } = configuration ?? {};
  if (index <= since || log.termAt(index) !== term) return null;
  return { index, term, by: report, electorates };
}

function holds({ state: { log } }: Report, { index, term }: Commit): boolean {
  return hasEntry(log, index, term);
}

function lackingIn({ reports }: Step, commit: Commit): Report[] {
  return reports.filter((one): one is Report => one !== undefined && !holds(one, commit));
}

/** Whether, by the last reports, the servers without the entry could elect a leader. */
function canBeOutvoted(commit: Commit, step: Step, excused: readonly Report[] = []): boolean {
  const lacking = lackingIn(step, commit).filter((one) => !excused.includes(one));
  const { electorates = [] } = commit;
  // Lists that name no server must not silence the warning.
  if (step.reports.some((one) => one !== undefined && electorates.flat().includes(one.name))) {
    return electorates.some(
      (voters) => 2 * lacking.filter(({ name }) => voters.includes(name)).length > voters.length,
    );
  }
  // A server in term 0 may be waiting to join, unless it has just lost its state.
  const members = lacking.filter((one) => one.state.currentTerm > 0 || one === step.report);
  return 2 * members.length > step.reports.filter((one) => one !== undefined).length;
}

function isLostIn(step: Step, commit: Commit): boolean {
  const { previous, report } = step;
  if (previous === undefined || !holds(previous, commit) || holds(report, commit)) return false;
  return canBeOutvoted(commit, step);
}

/** A class or a module is never late. Without `electorates`, the others may have been removed. */
function isLossProven(step: Step, commit: Commit): boolean {
  const { report, world } = step;
  if (!report.isSettled || holds(report, commit) || isCountExcused(world)) return false;
  if (commit.electorates === undefined && hasChangedMembers(world)) return false;
  const unsettled = lackingIn(step, commit).filter(({ isSettled }) => !isSettled);
  return canBeOutvoted(commit, step, unsettled);
}

function hasChangedMembers(world: WorldView): boolean {
  for (let link = (world as World).struck; link; link = link.before) {
    const { command } = link.action;
    if (isObject(command) && command['type'] === 'change-membership') return true;
  }
  return false;
}

function doubtOf(commit: Commit, voters: readonly string[], step: Step): Doubt {
  const lacking = lackingIn(step, commit).filter(({ name }) => voters.includes(name));
  if (step.isCurrent) return { ...commit, voters, unknown: [], lacking };
  return { ...commit, voters, unknown: lacking.map(({ name }) => name), lacking: [] };
}

/** A voter that had acknowledged the entry would still hold it in any report after the commit. */
function withReport(doubt: Doubt, step: Step): Doubt {
  const { report } = step;
  if (!doubt.unknown.includes(report.name)) return doubt;
  const unknown = doubt.unknown.filter((name) => name !== report.name);
  if (holds(report, doubt)) return { ...doubt, unknown };
  return showsLog(step) ? { ...doubt, unknown, lacking: [...doubt.lacking, report] } : doubt;
}

function lossOf(commit: Commit, step: Step): Finding {
  const { index, term, by } = commit;
  return {
    message: `${step.report.name} lost index ${index}, which ${by.name} committed in term ${term}`,
    facts: factsOf(commit, lackingIn(step, commit)),
  };
}

function minorityOf(commit: Commit, step: Step): Finding {
  const { index, term, by, electorates } = commit;
  const lacking = lackingIn(step, commit);
  const names = lacking.map(({ name }) => name).join(', ');
  const voters =
    electorates === undefined
      ? 'report `electorates`, so that such a commit can fail the test'
      : `the voters are ${electorates.map((group) => group.join(', ')).join(' and ')}`;
  const what = `${by.name}, leader of term ${term}, committed index ${index}`;
  return {
    message: `${what}, which ${names} had not reported; ${voters}`,
    facts: factsOf(commit, lacking),
  };
}

function findingOf(doubt: Doubt): Finding {
  const { index, term, by, voters, lacking } = doubt;
  const share = `${lacking.length} of ${voters.length} voters`;
  return {
    message: `${by.name}, leader of term ${term}, committed index ${index}, which ${share} lacked`,
    facts: factsOf(doubt, lacking),
  };
}

function factsOf({ index, term, by }: Commit, lacking: readonly Report[]): Fact[] {
  return aboutEntry(index, [
    {
      text: `${by.name} committed index ${index} (term ${term})`,
      node: by.name,
      event: by.event,
    },
    ...lacking.map(({ name, event, state: { log } }) => ({
      text:
        index > log.lastIndex
          ? `${name} had a log that ends at index ${log.lastIndex}`
          : `${name} had index ${index} (term ${log.termAt(index)})`,
      node: name,
      event,
    })),
  ]);
}
