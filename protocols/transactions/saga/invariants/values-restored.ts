/** After a compensation, a key holds what the steps that are still done have made of it. */
import type {
  Finding,
  Invariant,
  Monitor,
  Plain,
  WorldView,
} from '../../../../sim/engine/index.ts';
import type { Table } from '../../../common/index.ts';
import type { Step } from '../../operations.ts';
import type { LedgerEntry } from '../state.ts';
import { durableOf, findingAt, partsOf, recordOf } from './disks.ts';

export const valuesRestored: Invariant = {
  id: 'saga/values-restored',
  title: 'after a compensation, a key shows the steps that are still done, and no others',
  source: 'Garcia-Molina and Salem 1987, §2',
  create: () => new ValuesRestored(new Map(), new Map()),
};

/** The appends and writes of one key, the latest first. Forks share the list. */
interface Change {
  readonly name: string;
  readonly step: Step;
  readonly previous: Change | undefined;
  /** Whether this or an earlier step wrote a value to which nothing can be appended. */
  readonly hasScalar: boolean;
  /** Whether this or an earlier step wrote a list, or null after such a value. */
  readonly mixesKinds: boolean;
}

/** O(changes) after an event, and O(steps on the key) for a compensation. */
class ValuesRestored implements Monitor {
  isVacuous = true;
  /** A log has lost a saga, so some step's key is unknown. */
  private isBlind = false;
  private readonly seen: Map<number, Table<LedgerEntry>>;
  /** By key. */
  private readonly changes: Map<string, Change>;

  constructor(seen: Map<number, Table<LedgerEntry>>, changes: Map<string, Change>) {
    this.seen = seen;
    this.changes = changes;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const { ledger, values } = durableOf(world, node) ?? {};
    const before = this.seen.get(node);
    if (ledger === undefined || ledger.version === before?.version) return null;
    this.seen.set(node, ledger.fork());
    for (const key of this.compensatedKeys(world, ledger, before)) {
      const latest = this.changes.get(key);
      if (this.isBlind || latest?.mixesKinds === true) continue;
      this.isVacuous = false;
      const held = values?.get(key) ?? null;
      const expected = resultOf(latest, ledger);
      if (textOf(held) === textOf(expected)) continue;
      return findingAt(
        world,
        node,
        ` holds ${key}=${JSON.stringify(held)} after a compensation, ` +
          `but the steps that are still done give ${JSON.stringify(expected)}`,
      );
    }
    return null;
  }

  fork(): ValuesRestored {
    const copy = new ValuesRestored(new Map(this.seen), new Map(this.changes));
    copy.isVacuous = this.isVacuous;
    copy.isBlind = this.isBlind;
    return copy;
  }

  /** Notes the new steps of a ledger, and returns the keys of its new compensations. */
  private compensatedKeys(
    world: WorldView,
    ledger: Table<LedgerEntry>,
    before: Table<LedgerEntry> | undefined,
  ): string[] {
    const keys: string[] = [];
    for (const [name, { state }] of ledger.entriesNotIn(before)) {
      const { saga, index } = partsOf(name);
      const step = recordOf(world, saga)?.steps[index];
      this.isBlind ||= step === undefined;
      if (step === undefined || step[0] === 'r' || state === 'failed') continue;
      const [, key] = step;
      if (state === 'undone') keys.push(key);
      if (before?.get(name) !== undefined) continue;
      this.changes.set(key, changeOf(name, step, this.changes.get(key)));
    }
    return keys;
  }
}

function changeOf(name: string, step: Step, previous: Change | undefined): Change {
  const [kind, , value] = step;
  const { hasScalar = false, mixesKinds = false } = previous ?? {};
  const isMixed = kind === 'w' && (Array.isArray(value) || (value === null && hasScalar));
  return {
    name,
    step,
    previous,
    hasScalar: hasScalar || (kind === 'w' && value !== null),
    mixesKinds: mixesKinds || isMixed,
  };
}

/** The elements of the appends since the last write that is done, or else that write's value. */
function resultOf(latest: Change | undefined, ledger: Table<LedgerEntry>): Plain {
  const elements = new Map<string, Plain>();
  for (let change = latest; change !== undefined; change = change.previous) {
    if (ledger.get(change.name)?.state !== 'done') continue;
    const [kind, , value] = change.step;
    if (kind === 'w' && value === null) break;
    if (kind === 'w') return value;
    elements.set(change.name, value);
  }
  return elements.size === 0 ? null : [...elements.values()].reverse();
}

/** Ignores a list's order, since a compensation may remove any of two equal elements. */
function textOf(value: Plain): string {
  if (value !== null && !Array.isArray(value)) return JSON.stringify(value);
  const elements = ((value ?? []) as readonly Plain[]).map((one) => JSON.stringify(one));
  return `[${elements.sort((a, b) => (a < b ? -1 : a > b ? 1 : 0)).join()}]`;
}
