/** What a script may ask of the server that runs it. */
import type { Reply, Version } from '../reply.ts';

/** The server on whose behalf a script runs. */
export interface Host {
  /** Carries out a command and answers, errors included. */
  readonly call: (args: string[]) => Reply;
  readonly log: (level: number, text: string) => void;
  /** The version of the protocol in which the script reads answers. */
  version: Version;
  /** Where the server's generator for scripts has arrived. */
  readonly random: { state: bigint };
}
