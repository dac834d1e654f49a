/** Applies a report to the observed state. A Raft server may report only the end of its log. */
import { isRaftState, readRaftState } from '../../../../invariants/index.ts';
import type { Plain } from '../../../engine/index.ts';
import { BadReport, type Fields } from './scan.ts';

const RAFT_FIELDS = ['role', 'term', 'commitIndex', 'log'];

const fieldOf = (value: Plain | undefined, name: string) => (value as Fields | null)?.[name];

/** The index of the last entry that the snapshot covers. */
function baseOf({ snapshot }: Fields): number {
  const index = fieldOf(snapshot, 'lastIncludedIndex');
  return typeof index === 'number' ? index : 0;
}

/** Throws a `BadReport`. */
export function withReport(shown: Fields, report: Fields, text: string): Fields {
  const { logFrom, ...fields } = report;
  const next = { ...shown, ...fields };
  if (logFrom === undefined && !('commitIndex' in next && mayBeServer(next))) return next;
  // Go encodes an empty slice as null, or omits it.
  const given = fields['log'] ?? [];
  if (logFrom === undefined && 'log' in fields) return { ...next, log: given };
  if (logFrom === undefined && (!('log' in shown) || baseOf(next) === baseOf(shown))) return next;
  if (!Array.isArray(given)) throw new BadReport('log is not an array of entries', text);
  const old = Array.isArray(shown['log']) ? (shown['log'] as readonly Plain[]) : [];
  const first = Number(fieldOf(old[0], 'index') ?? baseOf(shown) + 1);
  const base = baseOf(next);
  const end = Math.max(first + old.length, base + 1);
  // A snapshot that contradicts the log replaces all of it (Figure 13 of the Raft paper).
  const baseTerm = fieldOf(next['snapshot'], 'lastIncludedTerm');
  const continues = base === 0 || (fieldOf(old[base - first], 'term') ?? baseTerm) === baseTerm;
  const from = logFrom ?? (continues ? end : base + 1);
  const least = fieldOf(given[0] as Plain, 'index') === 0 ? 0 : 1;
  if (typeof from !== 'number' || !Number.isSafeInteger(from) || from < least) {
    const expected = 'expected the index of the first entry in log; entries count from 1';
    throw new BadReport(`logFrom is ${JSON.stringify(from)}, ${expected}`, text);
  }
  if (from > end || (first > base + 1 && from > base + 1)) {
    const missing = from > end ? end : base + 1;
    const remedy = 'Report every change, and the whole log when the process starts';
    throw new BadReport(`entry ${missing} was never reported. ${remedy}`, text);
  }
  const kept = old.slice(Math.max(0, base + 1 - first), Math.max(0, from - first));
  const added = (given as readonly Plain[]).slice(Math.max(0, base + 1 - from));
  for (const [i, entry] of (given as readonly Plain[]).entries()) {
    const index = fieldOf(entry, 'index') ?? from + i;
    if (index === from + i) continue;
    const problem = `log[${i}].index is ${JSON.stringify(index)}, expected ${from + i} by logFrom`;
    throw new BadReport(problem, text);
  }
  return { ...next, log: [...kept, ...added] };
}

/** Other replicated logs have the same fields, with roles such as 'primary'. */
function mayBeServer({ role }: Fields): boolean {
  return typeof role !== 'string' || /^(?:follower|candidate|leader)$/i.test(role);
}

/**
 * Throws a `BadReport` for a Raft server whose state the invariants cannot read. Without this, they
 * would be off, and the test would pass.
 */
export function checkServer(shown: Fields, text: string): void {
  const plain = (name: string) => name.replaceAll(/[_-]/g, '').toLowerCase();
  const names = Object.keys(shown);
  const spelt = RAFT_FIELDS.map((field) =>
    field in shown ? field : names.find((name) => plain(name) === plain(field)),
  );
  const [role, , commitIndex] = spelt;
  if (role === undefined || commitIndex === undefined) return;
  if (!mayBeServer({ role: shown[role] ?? null })) return;
  const seen = readRaftState(shown);
  if (typeof seen !== 'string') return;
  const renamed = isRaftState(shown)
    ? []
    : RAFT_FIELDS.flatMap((field, i) =>
        (spelt[i] ?? field) === field ? [] : `rename ${spelt[i]} to ${field}`,
      );
  throw new BadReport(renamed.length > 0 ? renamed.join(', ') : seen, text);
}
