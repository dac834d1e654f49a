/** Invariants of the steps in the shards' ledgers. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../../sim/engine/index.ts';
import { Table } from '../../../common/index.ts';
import type { LedgerEntry } from '../state.ts';
import { durableOf, findingAt, partsOf, recordOf } from './disks.ts';

export const nothingLeftBehind: Invariant = {
  id: 'saga/nothing-left-behind',
  title: "every executed step is in its saga's log, and a compensated saga has none left",
  source: 'Garcia-Molina and Salem 1987, §2 and §4',
  create: () => new LedgerMonitor(leftBehind, ({ state }) => state === 'done', new Map()),
};

export const takenBackInReverse: Invariant = {
  id: 'saga/taken-back-in-reverse',
  title: 'steps are compensated in reverse order',
  source: 'Garcia-Molina and Salem 1987, §2',
  create: () =>
    new LedgerMonitor(outOfOrder, ({ state }, index) => state === 'undone' && index > 0, new Map()),
};

/** Whether a step gives the check something to judge. */
type Subject = (entry: LedgerEntry, index: number) => boolean;

/**
 * Returns the violation, if any, of a step (`n1.1.1/0`) that has just changed on a disk. `last` is
 * the highest step of its saga that any disk has had.
 */
type Check = (
  world: WorldView,
  saga: string,
  index: number,
  entry: LedgerEntry,
  last: number,
) => string | null;

/** O(changes) after an event that changed the ledger on a disk, else O(1). */
class LedgerMonitor implements Monitor {
  isVacuous = true;
  private readonly check: Check;
  private readonly isSubject: Subject;
  private readonly seen: Map<number, Table<LedgerEntry>>;
  /** By saga. */
  private lastSteps = new Table<number>();

  constructor(check: Check, isSubject: Subject, seen: Map<number, Table<LedgerEntry>>) {
    this.check = check;
    this.isSubject = isSubject;
    this.seen = seen;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const ledger = durableOf(world, node)?.ledger;
    const before = this.seen.get(node);
    if (ledger === undefined || ledger.version === before?.version) return null;
    this.seen.set(node, ledger.fork());
    const steps = ledger
      .entriesNotIn(before)
      .map(([name, entry]) => ({ name, entry, ...partsOf(name) }));
    for (const { saga, index } of steps) {
      if (index > (this.lastSteps.get(saga) ?? 0)) this.lastSteps.set(saga, index);
    }
    for (const { name, entry, saga, index } of steps) {
      this.isVacuous &&= !this.isSubject(entry, index);
      const problem = this.check(world, saga, index, entry, this.lastSteps.get(saga) ?? 0);
      if (problem !== null) return findingAt(world, node, `, step ${name}: ${problem}`);
    }
    return null;
  }

  fork(): LedgerMonitor {
    const copy = new LedgerMonitor(this.check, this.isSubject, new Map(this.seen));
    copy.isVacuous = this.isVacuous;
    copy.lastSteps = this.lastSteps.fork();
    return copy;
  }
}

function leftBehind(
  world: WorldView,
  saga: string,
  _index: number,
  entry: LedgerEntry,
): string | null {
  if (entry.state !== 'done') return null;
  const record = recordOf(world, saga);
  if (record === undefined) return 'it is done, but its saga is in no log';
  return record.phase === 'compensated' ? 'it is done, but its saga was compensated' : null;
}

function outOfOrder(
  world: WorldView,
  saga: string,
  index: number,
  entry: LedgerEntry,
  last: number,
): string | null {
  if (entry.state !== 'undone') return null;
  for (const { index: node } of world.nodes) {
    const ledger = durableOf(world, node)?.ledger;
    for (let other = index + 1; other <= last; other++) {
      if (ledger?.get(`${saga}/${other}`)?.state === 'done')
        return `it is compensated before step ${other}`;
    }
  }
  return null;
}
