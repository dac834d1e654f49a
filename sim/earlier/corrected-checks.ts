/** The rows about checks of Maelstrom nodes and of transactions that have been corrected. */
import { setting, type Correction, type Scenario } from '../scenario/index.ts';
import type { EarlierRow, Written } from './row.ts';
import { isUpTo, type StoredRun } from './stored-run.ts';

const LAST_WITH_INEXACT_CHECKS = '0.13.0';

export const inexactMaelstrom: EarlierRow = {
  name: "Maelstrom's checks of echo, cas and availability are inexact",
  machine: 'inexact_maelstrom',
  onlyToReplay: true,
  isIn: ({ release }, { scenario }) =>
    isUpTo(release, LAST_WITH_INEXACT_CHECKS) && scenario.maelstrom !== undefined,
};

/** The check found nothing in such a run, and would now end it at an invented value. */
export const laxReadUncommitted: EarlierRow = {
  name: 'read uncommitted allows invented values',
  onlyToReplay: true,
  isIn: (stored, written) => laxIds(stored, written).length > 0,
  edits: (stored, written) =>
    setting({ skip: [...(written.scenario.skip ?? []), ...laxIds(stored, written)] }),
};

const READ_UNCOMMITTED = /read-uncommitted$|PL-1$/;

function laxIds({ release, trace }: StoredRun, { scenario }: Written): string[] {
  if (trace === null || !isUpTo(release, LAST_WITH_INEXACT_CHECKS)) return [];
  const expected = typeof scenario.expect === 'object' ? Object.keys(scenario.expect) : [];
  return checksAt(READ_UNCOMMITTED, scenario).filter(
    (id) => trace.checked.includes(id) && id !== trace.violated && !expected.includes(id),
  );
}

/** The ids of the checks of a user's transactions at such a level. */
function checksAt(level: RegExp, { maelstrom, adapter_workload: adapter }: Scenario): string[] {
  if (maelstrom?.workload.startsWith('txn-') === true) {
    const isAtLevel = maelstrom.consistency_models.some((one) => level.test(one));
    return isAtLevel ? [`maelstrom/${maelstrom.workload}`] : [];
  }
  return adapter && level.test(adapter.consistency ?? '') ? [`workload/${adapter.kind}`] : [];
}

/** No key brings these back, so a replay that diverges names them. */
export function ofTransactionChecks({ scenario }: Written): Correction[] {
  const bugs: [RegExp, string][] = [
    [READ_UNCOMMITTED, 'Read uncommitted allowed invented values and repeated elements.'],
    [/read-atomic$/, 'Read atomic could accuse a transaction that read its own append.'],
  ];
  return bugs
    .filter(([level]) => checksAt(level, scenario).length > 0)
    .map(([, bug]) => ({ until: LAST_WITH_INEXACT_CHECKS, bug }));
}
