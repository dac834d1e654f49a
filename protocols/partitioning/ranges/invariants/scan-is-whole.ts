/** A scan omits no key and repeats none, even while ranges split, merge and move. */
import type {
  Finding,
  Invariant,
  Monitor,
  Plain,
  WorldView,
} from '../../../../sim/engine/index.ts';
import { hasKey, stateOf } from './nodes.ts';

export const scanIsWhole: Invariant = {
  id: 'partitioning/scan-is-whole',
  title: 'a scan lists each key once and in order, and every key that was stored throughout',
  source: 'Bigtable (OSDI 2006), §2 and §5.1',
  // Only a scenario's own requests scan.
  isOnDemand: true,
  create: () => new ScanIsWhole(),
};

/** A scan that a router has begun. */
interface Scan {
  readonly node: number;
  readonly sequence: number;
  /** The keys within its bounds that their owners have had since it began. */
  readonly kept: readonly string[];
}

/** O(requests of this node) after an event, and O(keys) while a scan is open. */
class ScanIsWhole implements Monitor {
  judged = false;
  /** Replaced, never mutated, because forks share it. */
  private scans: readonly Scan[] = [];

  afterEvent(world: WorldView, node: number): Finding | null {
    if (this.scans.length > 0) {
      this.scans = this.scans.map((scan) => ({ ...scan, kept: stillKept(world, node, scan) }));
    }
    const finding = this.checkAnswer(world, node);
    this.follow(world, node);
    return finding;
  }

  fork(): ScanIsWhole {
    return Object.assign(new ScanIsWhole(), this);
  }

  private checkAnswer(world: WorldView, node: number): Finding | null {
    for (const { event, sequence, response } of world.nodes[node]?.scriptAnswers ?? []) {
      const scan = this.scans.find((one) => one.node === node && one.sequence === sequence);
      if (event !== world.eventIndex || scan === undefined || response.type !== 'ok') continue;
      this.judged = true;
      const problem = problemOf(response.value, scan);
      if (problem === null) continue;
      const name = world.nodeIds[node] ?? '';
      const message = `${name} answers a scan ${problem}`;
      return { message, facts: [{ text: message, node: name, event }] };
    }
    return null;
  }

  /** Notes the scans that this node has begun, and forgets those that it has ended. */
  private follow(world: WorldView, node: number): void {
    const open = (stateOf(world, node)?.routed ?? []).filter(
      ({ request }) => request.command.type === 'scan',
    );
    if (open.length === 0 && this.scans.length === 0) return;
    const own = open.map(({ request: { sequence, command } }) => {
      const known = this.scans.find((one) => one.node === node && one.sequence === sequence);
      if (known !== undefined) return known;
      const { from, to } = command;
      const start = typeof from === 'string' ? from : '';
      const end = typeof to === 'string' ? to : null;
      const kept = servedKeys(world).filter((key) => hasKey({ start, end }, key));
      return { node, sequence, kept };
    });
    this.scans = [...this.scans.filter((scan) => scan.node !== node), ...own];
  }
}

function servedKeys(world: WorldView): string[] {
  return world.nodes
    .flatMap(({ index }) => stateOf(world, index)?.held ?? [])
    .filter(({ phase }) => phase === 'serving')
    .flatMap(({ machine }) => machine.snapshot().values.map(([key]) => key));
}

/** A request may delete a key, and a crash may lose one that was not written yet. */
function stillKept(world: WorldView, node: number, { kept }: Scan): readonly string[] {
  const served = (stateOf(world, node)?.held ?? []).filter(({ phase }) => phase === 'serving');
  return kept.filter((key) =>
    served.every((range) => !hasKey(range, key) || range.machine.read(key) !== null),
  );
}

function problemOf(value: Plain, { kept }: Scan): string | null {
  const keys = (value as readonly (readonly [string, Plain])[]).map(([key]) => key);
  const misplaced = keys.find((key, i) => i > 0 && key <= (keys[i - 1] ?? ''));
  if (misplaced !== undefined) return `with ${misplaced} twice, or out of order`;
  const listed = new Set(keys);
  const omitted = kept.find((key) => !listed.has(key));
  return omitted === undefined ? null : `without ${omitted}, which was stored throughout`;
}
