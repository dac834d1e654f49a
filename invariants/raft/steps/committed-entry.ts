/** A server keeps the entries that it knows to be committed. Only its own reports are compared. */
import type { Finding, World } from '../../../sim/engine/index.ts';
import { aboutEntry } from '../facts.ts';
import { leaderCompleteness } from '../leader-completeness.ts';
import { isSameEntry, type Entry } from '../server.ts';
import type { Report, Step, StepChecker, StepRule } from './rule.ts';

export const committedEntryStays: StepRule = {
  id: 'raft/committed-entry-stays',
  title: 'a server never deletes or overwrites an entry that it knows to be committed',
  source: 'Raft (extended), Figure 2 (AppendEntries, step 3), §5.3',
  protects: leaderCompleteness.id,
  check: () => new CommittedEntryStays(),
};

interface Erasure {
  readonly index: number;
  readonly entry: Entry;
  readonly before: Report;
  readonly after: Report;
}

class CommittedEntryStays implements StepChecker {
  judged = false;
  /** By node, an erasure that a snapshot may still explain. */
  private unproven: (Erasure | undefined)[] = [];

  onReport(step: Step): Finding | null {
    const { report, previous } = step;
    const { node, state } = report;
    this.judged ||= state.commitIndex > 0;
    const earlier = this.unproven[node];
    this.unproven[node] = undefined;
    // A server may learn of a commit before its own copy is synced, and lose that in a crash.
    if (previous === undefined || !step.isSameProcess) return null;
    const erasure = earlier ?? erasureBetween(previous, report);
    if (erasure === null || erasure.index <= state.baseIndex) return null;
    if (erasesOnMessage(previous, step)) return findingOf(erasure, step);
    if (!resemblesRestart(previous, report)) {
      if (state.lastIndex > state.baseIndex) return findingOf(erasure, step);
      // A server that installs a snapshot may report its empty log first.
      this.unproven[node] = erasure;
    }
    step.suspect('entry-lost', () => findingOf(erasure, step));
    return null;
  }

  fork(): StepChecker {
    return Object.assign(new CommittedEntryStays(), this, { unproven: this.unproven.slice() });
  }
}

function erasureBetween(before: Report, after: Report): Erasure | null {
  const { log } = after.state;
  if (log.version === before.state.logVersion) return null;
  const last = lastCommitted(before);
  for (let index = log.firstChange(before.state); index <= last; index++) {
    const entry = before.state.log.at(index);
    if (entry === undefined || isSameEntry(entry, log.at(index))) continue;
    return { index, entry, before, after };
  }
  return null;
}

/**
 * A follower may report its new commit index before the entries that replace its stale ones. An
 * entry is not stale if it is applied, or if the current leader has written it.
 */
function lastCommitted({ state }: Report): number {
  const { log, commitIndex, lastApplied, currentTerm } = state;
  return log.termAt(commitIndex) === currentTerm ? commitIndex : Math.min(commitIndex, lastApplied);
}

/**
 * Whether a server has taken back its commit index in answer to another server, and kept its term.
 * A snapshot lowers no commit index, and a restart is not over within the event of a message.
 */
function erasesOnMessage(before: Report, { report, reports, world }: Step): boolean {
  const isFromServer = reports[(world as World).sender] !== undefined;
  const hasKeptTerm = report.state.currentTerm >= Math.max(1, before.state.currentTerm);
  return isFromServer && hasKeptTerm && report.observation.decided < before.observation.decided;
}

/** A wrapper script, or the program itself, can restart a server without Schism's knowledge. */
function resemblesRestart(before: Report, { state, observation }: Report): boolean {
  if (state.currentTerm < before.state.currentTerm) return true;
  return observation.decided < before.observation.decided && observation.decided <= state.baseIndex;
}

function findingOf({ index, entry, before, after }: Erasure, step: Step): Finding {
  const { name, state } = after;
  const other = state.log.at(index);
  const verb = other === undefined ? 'deleted' : 'overwrote';
  const instead =
    other === undefined
      ? `a log that ends at index ${state.lastIndex}`
      : `index ${index} (${step.describe(other)})`;
  return {
    message: `${name} ${verb} index ${index}, which it had committed`,
    facts: aboutEntry(index, [
      {
        text: `${name} had index ${index} (${step.describe(entry)}) committed`,
        node: name,
        event: before.event,
      },
      { text: `${name} then had ${instead}`, node: name, event: after.event },
    ]),
    witness: verb,
  };
}
