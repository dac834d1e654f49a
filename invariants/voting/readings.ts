/** Checks a run under each way to read its ballots, and accuses it only if it fails under all. */
import { finish, type Finding, type WorldView } from '../../sim/engine/index.ts';
import type { VotingMonitor } from './monitor.ts';

const ORDER_UNSTATED =
  'if the names in a ballot tell which number is the round; observe each ballot as { round, node }';
const QUORUM_UNSTATED = 'if a quorum is a majority of all nodes; let `observe` return `quorum`';

export class Readings {
  /** The readings under which no step was wrong, the likeliest first. Never empty. */
  private monitors: readonly VotingMonitor[];
  /** The first finding of a likeliest reading that another reading has outlasted. */
  private outlasted: Finding | null = null;

  constructor(monitors: readonly VotingMonitor[]) {
    this.monitors = monitors;
  }

  get likeliest(): VotingMonitor {
    return this.monitors[0] as VotingMonitor;
  }

  /** A step that is wrong under an assumption, with that assumption and what would settle it. */
  get unconfirmed(): { readonly finding: Finding; readonly condition: string } | null {
    const { ifMajority, reading, isExcused } = this.likeliest;
    if (isExcused) return null;
    if (ifMajority !== null) return { finding: ifMajority, condition: QUORUM_UNSTATED };
    if (reading.isSwapped !== true || this.outlasted === null) return null;
    return { finding: this.outlasted, condition: ORDER_UNSTATED };
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    // A monitor adds a twin to this list when a ballot first leaves a choice.
    const all = [...this.monitors];
    const findings: (Finding | null)[] = [];
    for (const monitor of all) findings.push(monitor.afterEvent(world, node, all));
    const finding = findings.find((one) => one !== null) ?? null;
    const left = all.filter(({ problems }, i) => findings[i] === null && problems.length === 0);
    if (left.length > 0) {
      this.monitors = left;
      this.outlasted ??= findings[0] ?? null;
      return null;
    }
    if (finding === null) return null;
    this.monitors = all.filter((_, i) => findings[i] !== null);
    const isUsual = !Object.values(this.likeliest.reading).includes(true);
    if (this.outlasted === null || isUsual) return finding;
    const text = `if the ballots are ordered in another way, ${this.outlasted.message}`;
    return { ...finding, facts: [...finding.facts, { text }] };
  }

  fork(): Readings {
    const copy = new Readings(this.monitors.map((monitor) => monitor.fork()));
    copy.outlasted = this.outlasted;
    return copy;
  }

  hash(place?: (node: number) => number): number {
    return this.monitors.reduce((sum, monitor) => (sum + finish(monitor.hash(place))) | 0, 0);
  }
}
