/**
 * The keys and names that a release has retired, and what they mean today. Stored files keep them
 * for good. A saved scenario looks like one that a user wrote, so every scenario is read this way.
 */
import { isMapping } from '../engine/index.ts';
import { Draft } from './draft.ts';
import type { Edit } from './write/edit.ts';

export interface RetiredKey {
  /** Its path in a scenario, with dots. */
  readonly key: string;
  /** The first release without it. */
  readonly since: string;
  /** If only some values are retired: today's value for a stored one. Undefined drops the key. */
  readonly today?: (value: unknown) => unknown;
  /** What it asked for now holds without it, so dropping it is not worth a word. */
  readonly statesDefault?: true;
}

/** The warnings that have become failures. An id may go on with its check. */
const NOW_FAILS = /^(?:malformed-reply|stalled-on-further-requests|voting-rule-broken)(?:$|: )/;

export const RETIRED_KEYS: readonly RetiredKey[] = [
  { since: '0.15.0', key: 'earlier_bugs' },
  { since: '0.15.0', key: 'earlier_faults' },
  { since: '0.15.0', key: 'separate_packages', statesDefault: true },
  {
    since: '0.15.0',
    key: 'stop_at_warning',
    today: (id) => (typeof id === 'string' && NOW_FAILS.test(id) ? undefined : id),
    statesDefault: true,
  },
  { since: '0.15.0', key: 'retry.earlier_client' },
  { since: '0.15.0', key: 'network_assumptions.lies_ignore_headers' },
  { since: '0.15.0', key: 'network_assumptions.lies_ignore_labels' },
  { since: '0.15.0', key: 'network_assumptions.lies_signed_by_fields' },
  {
    since: '0.15.0',
    key: 'network_assumptions.shared_messages',
    today: (value) => (value === true ? undefined : value),
  },
  { since: '0.15.0', key: 'disk.grouped_writes' },
  { since: '0.15.0', key: 'disk.mixed_states' },
  { since: '0.15.0', key: 'maelstrom.mistyped_flags' },
  { since: '0.15.0', key: 'machine.early_deadlines' },
  { since: '0.15.0', key: 'machine.ignored_nulls' },
  { since: '0.15.0', key: 'machine.inexact_maelstrom' },
  { since: '0.15.0', key: 'machine.minimal_proc' },
  { since: '0.15.0', key: 'machine.still_clocks' },
  { since: '0.15.0', key: 'machine.timers_by_time' },
  { since: '0.15.0', key: 'machine.uncounted_429' },
];

/** Each retired strategy, and the one that takes its place. */
export const RETIRED_STRATEGIES: ReadonlyMap<string, string> = new Map([
  ['branch', 'random-walk'],
  ['byzantine-rounds', 'phases'],
  ['coverage-guided', 'random-walk'],
  ['crash-points', 'random-walk'],
  ['follow', 'random-walk'],
  ['liveness', 'stalls'],
  ['phases-liveness', 'stalls'],
  ['pos', 'pct'],
  ['quorums', 'phases'],
  ['restarts', 'phases'],
  ['rounds', 'phases'],
  ['seeded-adversary', 'adversary'],
  ['seeded-turns', 'turns'],
  ['stale-leader', 'takeover'],
  ['swarm-walk', 'random-walk'],
  ['walks', 'random-walk'],
]);

export const todaysStrategy = (name: string): string => RETIRED_STRATEGIES.get(name) ?? name;

const WITH_EPOCH = ['Execute', 'Executed', 'Prepare'];

/** By protocol, the messages that have gained a field. Saved schedules have their former hashes. */
export const RETIRED_HASHES: ReadonlyMap<string, readonly string[]> = new Map([
  ['two-phase-commit', WITH_EPOCH],
  ['three-phase-commit', WITH_EPOCH],
]);

interface Migration extends Edit {
  readonly row: RetiredKey;
}

const ROWS = RETIRED_KEYS.map((row) => ({ row, path: row.key.split('.') }));

/** The edits that the table makes to the data of a scenario. */
export function migrationsOf(data: unknown): Migration[] {
  return ROWS.flatMap(({ row, path }) => {
    const stored = path.reduce((part, key) => (isMapping(part) ? part[key] : undefined), data);
    if (stored === undefined) return [];
    const value = row.today?.(stored);
    return value === stored ? [] : [{ row, path, value }];
  });
}

/** The scenario in today's form. A section that had only retired keys goes with them. */
export function migrated(stored: Draft): Draft {
  const edits = migrationsOf(stored.data);
  const draft = stored.with(edits);
  const emptied = edits
    .map(({ path }) => path.slice(0, -1))
    .filter((path) => path.length > 0 && Object.keys(draft.at(...path) ?? {}).length === 0);
  return draft.with(emptied.map((path) => ({ path, value: undefined })));
}

/** The same for values by dotted key, in which null stands for no value. */
export function migratedChanges(
  changes: Readonly<Record<string, unknown>>,
): Record<string, unknown> {
  const entries = Object.entries(changes).flatMap(([key, value]) => {
    const path = key.split('.');
    const alone = Draft.of({}).with([{ path, value }]);
    const isDropped = migrationsOf(alone.data).some(
      (one) => one.row.key === key && one.value === undefined,
    );
    return isDropped ? [] : [[key, migrated(alone).at(...path) ?? null] as const];
  });
  return Object.fromEntries(entries);
}
