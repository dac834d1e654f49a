/** The flags of `schism maelstrom test`. */
import type { GlobalOptions, TestFlags } from '../terminal/index.ts';

export interface MaelstromFlags extends GlobalOptions, Omit<TestFlags, 'bin'> {
  readonly bin?: string;
  readonly workload: string;
  readonly nodeCount: string;
  readonly concurrency: string;
  readonly timeLimit: string;
  readonly rate: string;
  readonly latency: string;
  readonly latencyDist: string;
  readonly nemesis?: string;
  readonly nemesisInterval: string;
  readonly topology: string;
  readonly consistencyModels: string;
  readonly keyCount?: string;
  readonly maxTxnLength: string;
  readonly maxWritesPerKey: string;
  readonly availability?: string;
  readonly testCount?: string;
  readonly logStderr?: true;
  readonly logNetSend?: true;
  readonly logNetRecv?: true;
  readonly json?: true;
  /** The names of all flags, such as `-w` and `--workload`. */
  readonly known: readonly string[];
  /** The flags that the user has typed, without defaults. */
  readonly typed: Readonly<Record<string, string | readonly string[] | boolean>>;
}
