/** Notices a printed line that looks like a report, but was not read as one. */
import { runFact } from '../../../engine/index.ts';
import type { Invariant, Monitor, RunFact, Warning } from '../../../engine/index.ts';
import type { WarningSource, WorldView } from '../../../engine/index.ts';
import { maskSecrets } from '../../../support/io/index.ts';
import type { ProgramState } from '../protocol.ts';
import { isUnreadReport } from '../reports/scan.ts';

const LONGEST_TEXT = 200;

class UnreadReports implements Monitor, WarningSource {
  readonly judged = false;
  /** The programs that have printed such a line. Replaced, never changed: forks share it. */
  private programs: readonly string[] = [];
  private first: Warning | null = null;

  afterEvent({ nodes, nodeIds, eventIndex }: WorldView, node: number): null {
    const state = nodes[node]?.state as ProgramState | null | undefined;
    const line = state?.said.find(isUnreadReport);
    if (!state || line === undefined || this.programs.includes(state.program)) return null;
    this.programs = [...this.programs, state.program];
    const name = String(nodeIds[node]);
    const message = `${name} printed ${maskSecrets(line).slice(0, LONGEST_TEXT)}`;
    const facts = [{ text: message, node: name, event: eventIndex }];
    this.first ??= { id: 'report-unread', message, facts };
    return null;
  }

  tallied(): RunFact[] {
    return this.programs.map((program) => runFact('report-unread', program));
  }

  warningsSoFar(): readonly Warning[] {
    return this.first ? [this.first] : [];
  }

  fork(): UnreadReports {
    return Object.assign(new UnreadReports(), this);
  }
}

/** The line may be prose, so it is a gap and no violation. */
export const reportsAreRead: Invariant = {
  id: 'programs/reports-are-read',
  title: 'every line that looks like a report is read as one',
  source: 'the lines that programs print',
  isOnDemand: true,
  create: () => new UnreadReports(),
};
