/** The flags of `schism run`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface RunFlags extends GlobalOptions {
  readonly seed?: string;
  readonly out?: string;
  /** JSON lines of the run's log. */
  readonly log?: string;
  /** Prometheus's text format. */
  readonly metrics?: string;
  /** False with --no-trace. */
  readonly trace: boolean;
  /** False with --no-html. */
  readonly html: boolean;
  readonly jobs?: string;
  readonly json?: boolean;
  /** JUnit XML of all results. */
  readonly junit?: string;
  /** So many seeds in place of one. */
  readonly runs?: string;
  readonly quiet?: boolean;
  /** How often -v is given. */
  readonly verbose: number;
}
