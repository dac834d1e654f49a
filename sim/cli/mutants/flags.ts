/** The flags of `schism mutants`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface MutantsFlags extends GlobalOptions {
  readonly protocol?: string;
  readonly only?: string;
  readonly nodes?: string;
  readonly strategy: string;
  readonly budget: string;
  readonly seeds: string;
  readonly jobs?: string;
  readonly json?: boolean;
}
