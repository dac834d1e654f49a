/** Shows the reports of one cluster to the early warnings, and collects what they only suspect. */
import type { Finding, Invariant, Warning, RaftSuspicion } from '../../../sim/engine/index.ts';
import type { World } from '../../../sim/engine/index.ts';
import { hasLostSyncedData } from '../../nodes.ts';
import { commitOnMajority } from './commit-majority.ts';
import { commitInOwnTerm } from './commit-term.ts';
import { committedEntryStays } from './committed-entry.ts';
import { leaderHasVotes } from './leader-votes.ts';
import { oneVotePerTerm } from './one-vote.ts';
import type { Report, Step, StepChecker, StepRule } from './rule.ts';

export const stepRules: readonly StepRule[] = [
  committedEntryStays,
  commitOnMajority,
  oneVotePerTerm,
  leaderHasVotes,
  commitInOwnTerm,
];

/** It is listed as untested. */
const OFF: StepChecker = { judged: false, onReport: () => null, fork: () => OFF };

/** A scenario that skips a property also turns off its early warnings, unless it names them. */
export function isOnAmong(
  invariants: readonly Invariant[],
  warning: Invariant,
  protects: string | undefined,
): boolean {
  return warning.isOnDemand !== true || invariants.some(({ id }) => id === protects);
}

export function stepRulesAmong(invariants: readonly Invariant[]): StepRule[] {
  return stepRules.flatMap((rule) => {
    const own = invariants.find(({ id }) => id === rule.id);
    if (own === undefined) return [];
    return isOnAmong(invariants, own, rule.protects) ? rule : { ...rule, check: () => OFF };
  });
}

export class StepWatch {
  /** The term in which each suspicion last arose. Replaced, never changed. */
  suspicions: Readonly<Partial<Record<RaftSuspicion, number>>> = {};
  /** The first step of each suspicion. Replaced, never changed. */
  warnings: readonly Warning[] = [];
  /** Counts each suspicion once in a term, so that late reports do not attract every fault. */
  reached = 0;
  private readonly checkers: readonly { readonly id: string; readonly checker: StepChecker }[];
  private reports: (Report | undefined)[] = [];

  constructor(rules: readonly StepRule[]) {
    this.checkers = rules.map((rule) => ({ id: rule.id, checker: rule.check() }));
  }

  hasJudged(rule: StepRule): boolean {
    return this.checkers.some(({ id, checker }) => id === rule.id && checker.judged);
  }

  onReport(
    report: Report,
    isSameProcess: boolean,
    reader: Pick<Step, 'world' | 'isCurrent' | 'heardAt' | 'hasHeard' | 'keptUntil' | 'describe'>,
  ): Finding | null {
    const { reports } = this;
    const previous = reports[report.node];
    reports[report.node] = report;
    const suspect: Step['suspect'] = (suspicion, explain) => {
      const isLoss = suspicion === 'entry-lost' || suspicion === 'vote-changed';
      // No way to store it would have survived that fault.
      if (isLoss && hasLostSyncedData((reader.world as World).struck, report.name)) return;
      this.note(suspicion, report.state.currentTerm, explain);
    };
    // A spread of `reader` would take longer than the checks.
    const { world, isCurrent, heardAt, hasHeard, keptUntil, describe } = reader;
    const step: Step = {
      report,
      previous,
      isSameProcess,
      reports,
      suspect,
      world,
      isCurrent,
      heardAt,
      hasHeard,
      keptUntil,
      describe,
    };
    for (const { id, checker } of this.checkers) {
      const finding = checker.onReport(step);
      if (finding !== null) return { ...finding, invariant: id };
    }
    return null;
  }

  fork(): StepWatch {
    const checkers = this.checkers.map(({ id, checker }) => ({ id, checker: checker.fork() }));
    const copy = new StepWatch([]);
    Object.assign(copy, this, { checkers, reports: this.reports.slice() });
    return copy;
  }

  private note(suspicion: RaftSuspicion, term: number, explain: () => Finding): void {
    if (this.suspicions[suspicion] === term) return;
    if (this.suspicions[suspicion] === undefined) {
      this.warnings = [...this.warnings, { ...explain(), id: `raft-${suspicion}` }];
    }
    this.suspicions = { ...this.suspicions, [suspicion]: term };
    this.reached++;
  }
}
