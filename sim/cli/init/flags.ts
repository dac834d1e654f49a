/** The flags of `schism init`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface InitFlags extends GlobalOptions {
  readonly class?: boolean;
  readonly protocol?: boolean;
  readonly programs?: boolean;
  readonly database?: boolean;
  readonly raft?: boolean;
  readonly language?: string;
  readonly campaign?: boolean;
  readonly ci: boolean;
}
