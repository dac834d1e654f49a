/** The flags of `schism run`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface RunFlags extends GlobalOptions {
  readonly seed?: string;
  readonly regressions?: string;
  readonly out?: string;
  /** The path of the run's log, in JSON lines. */
  readonly log?: string;
  /** The path of the metrics, in Prometheus's text format. */
  readonly metrics?: string;
  /** False with --no-trace. */
  readonly trace: boolean;
  /** False with --no-html. */
  readonly html: boolean;
  readonly jobs?: string;
  readonly machine?: string;
  readonly json?: boolean;
  /** The path of the JUnit XML report. */
  readonly junit?: string;
  /** The number of seeds to run. */
  readonly runs?: string;
  readonly quiet?: boolean;
  /** The number of -v flags. */
  readonly verbose: number;
}
