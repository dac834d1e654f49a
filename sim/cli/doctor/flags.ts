/** The flags of `schism doctor`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface DoctorFlags extends GlobalOptions {
  readonly json?: boolean;
  readonly seed?: string;
}
