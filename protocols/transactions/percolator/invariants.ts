/** Percolator's invariants: one outcome per transaction, ordered timestamps, no lost updates. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { Table } from '../../common/index.ts';
import type { PercolatorState, Row } from './state.ts';
import { nodeIdOf } from '../../../invariants/index.ts';

export const percolatorInvariants: readonly Invariant[] = [
  {
    id: 'percolator/atomicity',
    title:
      'a transaction committed at one key is never rolled back at another, and has one commit time',
    source: 'Peng and Dabek 2010, §2.2, Commit',
    create: () => new RowMonitor(fates, 1, new Map(), new Map()),
  },
  {
    id: 'percolator/timestamps-grow',
    title:
      "a commit timestamp is later than the start timestamp and than the key's existing versions",
    source: 'Peng and Dabek 2010, §2.3',
    create: () => new RowMonitor(times, 1, new Map(), new Map()),
  },
  {
    id: 'percolator/no-lost-update',
    title: 'a transaction that overwrites a version started after that version was committed',
    source: 'Berenson et al. 1995, first committer wins; Peng and Dabek 2010, §2.2, Prewrite',
    create: () => new RowMonitor(updates, 2, new Map(), new Map()),
  },
];

type Part = Pick<Row, 'versions' | 'rolledBack'>;

/** Returns a row's violation, if any. `known` has each transaction's outcome by start timestamp. */
type Check = (row: Part, known: Map<number, string>) => string | null;

/** Reads disks. O(versions of the rows that changed) after an event that changed rows. */
class RowMonitor implements Monitor {
  isVacuous = true;
  private readonly check: Check;
  /** How many versions a row needs before the check has something to judge. */
  private readonly versions: number;
  private readonly seen: Map<number, Table<Row>>;
  private readonly known: Map<number, string>;

  constructor(
    check: Check,
    versions: number,
    seen: Map<number, Table<Row>>,
    known: Map<number, string>,
  ) {
    this.check = check;
    this.versions = versions;
    this.seen = seen;
    this.known = known;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const durable: Partial<PercolatorState> | null = world.nodes[node]?.durable ?? null;
    const rows = durable?.rows;
    const before = this.seen.get(node);
    if (rows === undefined || rows.version === before?.version) return null;
    this.seen.set(node, rows.fork());
    for (const [key, row] of rows.entriesNotIn(before)) {
      this.isVacuous &&= row.versions.length < this.versions;
      const problem = this.check(newPartOf(row, before?.get(key)), this.known);
      if (problem === null) continue;
      const name = nodeIdOf(world, node);
      const message = `${key} at ${name}: ${problem}`;
      return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
    }
    return null;
  }

  fork(): RowMonitor {
    const copy = new RowMonitor(this.check, this.versions, new Map(this.seen), new Map(this.known));
    copy.isVacuous = this.isVacuous;
    return copy;
  }
}

/** A row keeps all its versions. Of those already checked, only the last still matters. */
function newPartOf({ versions, rolledBack }: Row, old: Row | undefined): Part {
  return {
    versions: endOf(versions, old?.versions),
    rolledBack: endOf(rolledBack, old?.rolledBack),
  };
}

/** The list from the last item that it shares with `old` onwards. */
function endOf<T>(list: readonly T[], old: readonly T[] = []): readonly T[] {
  if (list === old) return [];
  // Frozen lists are slow to search and slice, but fast to copy.
  const items = [...list];
  const oldItems = [...old];
  const first = items.findIndex((item, i) => item !== oldItems[i]);
  return first < 0 ? [] : items.slice(Math.max(0, first - 1));
}

function fates({ versions, rolledBack }: Part, known: Map<number, string>): string | null {
  const all = [
    ...versions.map(({ start, commit }) => [start, `committed at ${commit}`] as const),
    ...rolledBack.map((start) => [start, 'rolled back'] as const),
  ];
  for (const [start, fate] of all) {
    const before = known.get(start) ?? fate;
    known.set(start, before);
    if (before !== fate)
      return `the transaction started at ${start} is ${fate} here, but ${before} elsewhere`;
  }
  return null;
}

function times({ versions }: Part): string | null {
  for (const [i, { start, commit }] of versions.entries()) {
    if (commit <= start) return `the transaction started at ${start} commits at ${commit}`;
    const before = versions[i - 1]?.commit ?? 0;
    if (commit <= before) return `the version at ${commit} follows the version at ${before}`;
  }
  return null;
}

function updates({ versions }: Part): string | null {
  for (const [i, { start, commit }] of versions.entries()) {
    const before = versions[i - 1]?.commit ?? 0;
    if (start < before) {
      return (
        `the transaction from ${start} to ${commit} overwrites the version at ${before} ` +
        'without having seen it'
      );
    }
  }
  return null;
}
