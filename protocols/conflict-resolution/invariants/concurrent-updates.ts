/** Replicas could converge on a wrong state. This says what each type must make of its updates. */
import { hasLostSyncedData } from '../../../invariants/index.ts';
import type { Finding, Invariant, Monitor, World } from '../../../sim/engine/index.ts';
import type { Item } from '../messages.ts';
import type { ConflictOptions } from '../options.ts';
import type { PnState } from '../types/counters.ts';
import type { DotStore } from '../types/dots.ts';
import type { LwwState } from '../types/lww-register.ts';
import type { SequenceState } from '../types/sequence.ts';
import type { SiblingsState } from '../types/version-vector.ts';
import type { Vector } from '../vectors.ts';
import { found, includes, isSameVector, observeChange, type Before } from './replicas.ts';

export const concurrentUpdates: Invariant = {
  id: 'conflict-resolution/concurrent-updates',
  title: 'a merge counts every add, and loses a version only to one that supersedes it',
  source: 'Burckhardt et al., POPL 2014, §3 (specifications of replicated types)',
  create: () => new ConcurrentUpdates(),
};

type TypeName = ConflictOptions['type'];

/** A replica's item just after one of its own updates. */
interface Origin extends Item {
  /** Of a counter: what this replica's updates have added so far. */
  readonly added: number;
}

/** O(writers × versions) for each key that a merge changes. */
class ConcurrentUpdates implements Monitor {
  /** Until a replica has merged the updates of two replicas. */
  isVacuous = true;
  private replicas = new Map<number, Before>();
  /** By `key/maker/count` of the update. */
  private origins = new Map<string, Origin>();

  afterEvent(world: World, node: number): Finding | null {
    const isSameLife = this.replicas.get(node)?.incarnation === world.nodes[node]?.incarnation;
    const change = observeChange(world, node, this.replicas);
    // A replica that has lost its disk numbers its updates anew.
    if (change === null || !isSameLife || hasLostSyncedData(world.struck)) return null;
    const { items, self, options } = change.state;
    for (const [key, item] of items.entriesNotIn(change.before)) {
      const before = change.before.get(key);
      const own = item.updates[self] ?? 0;
      if (own > (before?.updates[self] ?? 0)) {
        const earlier = this.origins.get(`${key}/${self}/${own - 1}`)?.added ?? 0;
        const added = earlier + countOf(options.type, item) - countOf(options.type, before);
        this.origins.set(`${key}/${self}/${own}`, { ...item, added });
        continue;
      }
      const origins = Object.entries(item.updates).flatMap(
        ([maker, count]) => this.origins.get(`${key}/${maker}/${count}`) ?? [],
      );
      if (origins.length > 1) this.isVacuous = false;
      const problem = PROBLEMS[options.type](item, origins, options.type);
      if (problem !== null) return found(world, node, `merges the updates of ${key}, ${problem}`);
    }
    return null;
  }

  fork(): ConcurrentUpdates {
    const copy = new ConcurrentUpdates();
    copy.isVacuous = this.isVacuous;
    copy.replicas = new Map(this.replicas);
    copy.origins = new Map(this.origins);
    return copy;
  }
}

/** `origins` has each replica's latest update in the item. Returns the end of a sentence. */
type Problem = (item: Item, origins: readonly Origin[], type: TypeName) => string | null;

const PROBLEMS: Readonly<Record<TypeName, Problem>> = {
  'lww-register': notLatest,
  'mv-register': wrongElements,
  'version-vectors': lostSibling,
  'g-counter': wrongCount,
  'pn-counter': wrongCount,
  'or-set': wrongElements,
  sequence: wrongElements,
};

/** Sums of fractions depend on their order. */
const ROUNDING = 1e-6;

function wrongCount(item: Item, origins: readonly Origin[], type: TypeName): string | null {
  const count = countOf(type, item);
  const added = origins.reduce((sum, origin) => sum + origin.added, 0);
  return Math.abs(count - added) < ROUNDING ? null : `but counts ${count} where ${added} was added`;
}

/** 0 for a type that is no counter. */
function countOf(type: TypeName, item: Item | undefined): number {
  const sum = (vector: Vector): number => Object.values(vector).reduce((all, n) => all + n, 0);
  if (item === undefined) return 0;
  if (type === 'g-counter') return sum(item.state as Vector);
  if (type !== 'pn-counter') return 0;
  const { added, taken } = item.state as PnState;
  return sum(added) - sum(taken);
}

function notLatest(item: Item, origins: readonly Origin[]): string | null {
  const timeOf = ({ state }: Item): number => (state as LwwState)?.timestamp ?? -Infinity;
  const hasLater = origins.some((origin) => timeOf(origin) > timeOf(item));
  return hasLater ? 'but does not keep the version with the latest timestamp' : null;
}

function lostSibling(item: Item, origins: readonly Origin[]): string | null {
  const vectorsOf = ({ state }: Item): Vector[] =>
    (state as SiblingsState).map((one) => one.vector);
  const all = origins.flatMap(vectorsOf);
  const lost = all.find(
    (vector) =>
      !all.some((other) => includes(other, vector) && !isSameVector(other, vector)) &&
      !vectorsOf(item).some((kept) => isSameVector(kept, vector)),
  );
  return lost === undefined ? null : `but loses the sibling ${JSON.stringify(lost)}`;
}

/** An element is there unless an update that had seen it has removed it. */
function wrongElements(item: Item, origins: readonly Origin[], type: TypeName): string | null {
  const has = elementsOf(type, item);
  const had = origins.map((origin) => ({ ...origin, elements: elementsOf(type, origin) }));
  for (const name of new Set(had.flatMap(({ elements }) => [...elements]))) {
    const isRemoved = had.some((one) => hasSeen(type, one, name) && !one.elements.has(name));
    if (isRemoved && has.has(name)) return `but keeps ${name}, which an update has removed`;
    if (!isRemoved && !has.has(name)) return `but loses ${name}, which no update has removed`;
  }
  return null;
}

/** The writer of a register may have read a version at another replica. */
function hasSeen(type: TypeName, { updates, state }: Item, name: string): boolean {
  const colon = name.lastIndexOf(':');
  const update = { [name.slice(0, colon)]: Number(name.slice(colon + 1)) };
  if (includes(updates, update)) return true;
  if (type !== 'mv-register') return false;
  const { vector, cloud } = (state as DotStore).context;
  return includes(vector, update) || cloud.includes(name);
}

/** Each is named by the update that added it: `n1:3`. */
function elementsOf(type: TypeName, { state }: Item): ReadonlySet<string> {
  if (type !== 'sequence') return new Set(Object.keys((state as DotStore).dots));
  const { elements, removed } = state as SequenceState;
  return new Set(Object.keys(elements).filter((name) => !removed.includes(name)));
}
