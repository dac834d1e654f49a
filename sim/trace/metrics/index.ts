/** The log and the metrics of a run. */
export { LogWriter, timestampOf, type LogLine } from './log.ts';
export { Metrics } from './metrics.ts';
export { exposition, type Family } from './prometheus.ts';
