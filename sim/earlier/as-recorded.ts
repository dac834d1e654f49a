/** Applies the table: the edits with which a scenario behaves as in the release that stored it. */
import { checkSource, Draft, nodeKindOf, removing, setting } from '../scenario/index.ts';
import type { Catalogue, Edit, Loaded, Scenario } from '../scenario/index.ts';
import type { MachineFlag, Written } from './row.ts';
import type { StoredRun } from './stored-run.ts';
import { earlierRows } from './table.ts';

/**
 * `replay` repeats the stored run. `retest` asks whether its failure is still there, so the
 * protocol is today's.
 */
export type Purpose = 'replay' | 'retest';

export function asRecorded(stored: StoredRun, written: Written, purpose: Purpose): Edit[] {
  const rows = earlierRows
    .filter(({ onlyToReplay }) => purpose === 'replay' || onlyToReplay !== true)
    .filter((row) => row.isIn(stored, written));
  const flags = rows.flatMap(({ machine }) => machine ?? []);
  const isRetestOfBugs = purpose === 'retest' && written.scenario.earlier_bugs !== undefined;
  return [
    ...machineWith(flags, written, stored.seed),
    ...rows.flatMap((row) => row.edits?.(stored, written) ?? []),
    ...(isRetestOfBugs ? removing('earlier_bugs') : []),
  ];
}

export type Recorded = Loaded & { readonly text: string };

/** Loads the scenario of a trace for a replay, with code that the catalogue has already. */
export function loadAsRecorded(
  { text, file }: { readonly text: string; readonly file: string },
  stored: StoredRun,
  catalogue: Catalogue,
): Recorded {
  const load = (draft: Draft): Recorded => ({
    ...checkSource(draft.source(file), { file, catalogue }),
    text: draft.text,
  });
  const draft = Draft.of(text);
  const written = load(draft);
  if (!written.ok) return written;
  const edits = asRecorded(stored, { scenario: written.scenario, catalogue }, 'replay');
  return edits.length === 0 ? written : load(draft.with(edits));
}

/** The edits that set these flags on the machines of programs. None for other nodes. */
export function machineWith(flags: readonly MachineFlag[], written: Written, seed: string): Edit[] {
  const { scenario } = written;
  const plan = flags.length === 0 ? undefined : nodeKindOf(written).machine?.(scenario, seed);
  if (plan === undefined) return [];
  const isDrawn = scenario.machine === 'mild' || flags.includes('spares_servers');
  const stated = isDrawn ? plan : scenario.machine;
  const added = Object.fromEntries(flags.map((flag) => [flag, true]));
  return setting({ machine: { ...(typeof stated === 'object' && stated), ...added } });
}

/** The edits that remove the earlier behaviours which could fail a right program. */
export function withoutFlaws({ machine: stated }: Scenario): Edit[] {
  if (typeof stated !== 'object') return [];
  const flaws = earlierRows.flatMap(({ isFlaw, machine }) => (isFlaw && machine ? [machine] : []));
  return flaws
    .filter((flag) => stated[flag] === true)
    .map((flag) => ({ path: ['machine', flag], value: undefined }));
}

/** Whether the stored run had such a behaviour. */
export function hadFlaws(stored: StoredRun, written: Written): boolean {
  if (nodeKindOf(written).machine === undefined) return false;
  return earlierRows.some((row) => row.isFlaw === true && row.isIn(stored, written));
}
