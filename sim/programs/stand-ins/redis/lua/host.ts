/** The interface from a script to the server that runs it. */
import type { Reply, Version } from '../reply.ts';

export interface Host {
  /** Runs a command and returns its reply. Errors are returned, not thrown. */
  readonly call: (args: string[]) => Reply;
  readonly log: (level: number, text: string) => void;
  /** The RESP version in which the script receives replies. */
  version: Version;
  /** The state of the server's random number generator for scripts. */
  readonly random: { state: bigint };
}
