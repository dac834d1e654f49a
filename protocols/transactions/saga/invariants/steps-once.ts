/** A step takes effect once, however often it or its request is sent. */
import type {
  Finding,
  Invariant,
  Monitor,
  Plain,
  WorldView,
} from '../../../../sim/engine/index.ts';
import type { Table } from '../../../common/index.ts';
import { durableOf, findingAt, partsOf, recordOf } from './disks.ts';

export const stepsOnce: Invariant = {
  id: 'saga/steps-once',
  title: "no transaction's element appears twice in a list",
  source: 'Garcia-Molina and Salem 1987, §3',
  create: () => new StepsOnce(new Map()),
};

/** O(elements) of the lists that changed. Only a repeated element makes it read the ledger. */
class StepsOnce implements Monitor {
  isVacuous = true;
  private readonly seen: Map<number, Table<Plain>>;

  constructor(seen: Map<number, Table<Plain>>) {
    this.seen = seen;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const values = durableOf(world, node)?.values;
    const before = this.seen.get(node);
    if (values === undefined || values.version === before?.version) return null;
    this.seen.set(node, values.fork());
    for (const [key, value] of values.entriesNotIn(before)) {
      if (!Array.isArray(value)) continue;
      this.isVacuous = false;
      const list = value as readonly Plain[];
      if (new Set(list).size === list.length) continue;
      const isSurplus = (element: Plain): boolean =>
        list.filter((one) => one === element).length >
        Math.max(1, appendsOf(world, node, key, element));
      if (!list.some(isSurplus)) continue;
      return findingAt(
        world,
        node,
        ` holds ${key}=${JSON.stringify(list)}: an element appears twice`,
      );
    }
    return null;
  }

  fork(): StepsOnce {
    const copy = new StepsOnce(new Map(this.seen));
    copy.isVacuous = this.isVacuous;
    return copy;
  }
}

/** How many steps have appended this element. Two sagas of one request count once. */
function appendsOf(world: WorldView, node: number, key: string, element: Plain): number {
  const steps = new Set<string>();
  for (const [name, { state }] of durableOf(world, node)?.ledger?.entries() ?? []) {
    const { saga, index } = partsOf(name);
    const record = recordOf(world, saga);
    const [kind, stepKey, value] = record?.steps[index] ?? [];
    const isAppend = state === 'done' && kind === 'append' && stepKey === key && value === element;
    if (isAppend) steps.add(`${record?.client}/${record?.sequence}/${index}`);
  }
  return steps.size;
}
