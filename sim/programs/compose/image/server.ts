/** The input and the result of mapping a container to a stand-in. */
import type { Env, Findings } from '../findings.ts';
import type { Copied } from './dockerfile.ts';

/** A container of a server, as its Compose service configures it. */
export interface Server {
  readonly name: string;
  readonly image: string;
  readonly place: string;
  readonly env: Env;
  /** The words of its command. */
  readonly words: readonly string[];
  readonly copies: readonly Copied[];
  readonly found: Findings;
}

export type Options = Record<string, unknown>;
