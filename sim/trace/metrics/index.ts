/** The figures, the log and the metrics of a run. */
export { distributionOf, percentile, type Distribution } from './distribution.ts';
export { estimateText, figureText, inPercent, Mean, Pool, type Estimate } from './estimate.ts';
export { shownInterval, unlessFaultsAreRare } from './estimate.ts';
export { LogWriter, timestampOf, type LogLine } from './log.ts';
export { Meter, type RunFigures } from './meter.ts';
export { Metrics } from './metrics.ts';
export { backlogUs, Operations } from './operations.ts';
export { exposition, type Family } from './prometheus.ts';
export { lengthOf, longestGap, perSecond, serviceIn, totalService } from './service.ts';
export type { Period, Service } from './service.ts';
