/** The figures of one scenario over its runs, and their text. */
import {
  estimateText,
  inPercent,
  Mean,
  Pool,
  unlessFaultsAreRare,
} from '../../../trace/metrics/index.ts';
import type { Estimate, RunFigures } from '../../../trace/metrics/index.ts';
import type { Measured } from './measure.ts';

/** An estimate is null if no run has the figure. */
export interface Figures {
  /** The number of successful operations. */
  readonly operations: number;
  readonly failed: number;
  readonly open: number;
  readonly p50Ms: Estimate | null;
  readonly p99Ms: Estimate | null;
  readonly availability: Estimate | null;
  readonly messagesPerOperation: Estimate | null;
}

export function figuresOf(measured: readonly Measured[]): Figures {
  const runs = measured.map(({ figures }) => figures);
  const latencies = new Pool();
  for (const run of runs) latencies.add(run.latencies);
  const spared = runs.filter((run) => run.wasSpared).length;
  const checked = (estimate: Estimate | null) => unlessFaultsAreRare(estimate, runs.length, spared);
  return {
    operations: totalOf(runs, 'confirmed'),
    failed: totalOf(runs, 'failed'),
    open: totalOf(runs, 'open'),
    p50Ms: checked(latencies.estimate(0.5)),
    p99Ms: checked(latencies.estimate(0.99)),
    availability: checked(meanOf(runs, 'availability')),
    messagesPerOperation: checked(meanOf(runs, 'messagesPerOp')),
  };
}

function totalOf(runs: readonly RunFigures[], name: 'confirmed' | 'failed' | 'open'): number {
  return runs.reduce((sum, run) => sum + run[name], 0);
}

function meanOf(
  runs: readonly RunFigures[],
  name: 'availability' | 'messagesPerOp',
): Estimate | null {
  const mean = new Mean();
  for (const run of runs) mean.add(run[name]);
  const isShare = name === 'availability';
  return mean.estimate({ isShare, hasLongTail: !isShare && runs.some((run) => run.hadFault) });
}

/** One line on the operations and one on the service. An unknown figure is left out. */
export function figureLines(figures: Figures): string[] {
  const { operations, failed, open, p50Ms, p99Ms, availability, messagesPerOperation } = figures;
  if (operations === 0) return ['no operation succeeded'];
  const ofOperations = [
    `${operations} confirmed, ${failed} failed, ${open} open`,
    p50Ms && `p50 ${estimateText(p50Ms)} ms`,
    p99Ms && `p99 ${estimateText(p99Ms)} ms`,
  ];
  const ofService = [
    availability && `available ${estimateText(inPercent(availability))} %`,
    messagesPerOperation && `${estimateText(messagesPerOperation)} messages per operation`,
  ];
  return [ofOperations, ofService]
    .map((parts) => parts.filter((part) => part !== null).join(' · '))
    .filter((line) => line !== '');
}
