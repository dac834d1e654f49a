/** Checks a run under each way to read its ballots, and accuses it only if it fails under all. */
import { finish, type Finding, type WorldView } from '../../sim/engine/index.ts';
import type { VotingMonitor } from './monitor.ts';

const TWO_WAYS =
  'its ballots do not show which number is the round, and only a step that is wrong either way ' +
  'fails; observe { round, node } or [round, node]';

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

  /** Set if the run is right only with the numbers of its ballots in the less likely order. */
  get doubt(): string | null {
    return this.likeliest.reading.isSwapped === true ? TWO_WAYS : null;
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
