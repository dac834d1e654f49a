/** The flags of `schism search`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface SearchFlags extends GlobalOptions {
  readonly runs?: string;
  readonly time?: string;
  readonly untilFail?: boolean;
  readonly jobs?: string;
  readonly strategy: string;
  readonly faults?: string;
  readonly machine?: string;
  readonly bin?: readonly string[];
  readonly skip?: readonly string[];
  readonly bounds?: string;
  readonly seed?: string;
  readonly shrinkAttempts: string;
  readonly coverage?: boolean;
  readonly regressions?: string;
  readonly out?: string;
  readonly json?: boolean;
}
