/** The flags of `schism maelstrom test`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface MaelstromFlags extends GlobalOptions {
  readonly bin?: string;
  readonly workload: string;
  readonly nodeCount: string;
  readonly concurrency: string;
  readonly timeLimit: string;
  readonly rate: string;
  readonly latency: string;
  readonly latencyDist: string;
  readonly nemesis?: string;
  readonly machine?: string;
  readonly nemesisInterval: string;
  readonly topology: string;
  readonly consistencyModels: string;
  readonly keyCount?: string;
  readonly maxTxnLength: string;
  readonly maxWritesPerKey: string;
  readonly availability?: string;
  readonly testCount: string;
  readonly logStderr?: true;
  readonly logNetSend?: true;
  readonly logNetRecv?: true;
  readonly seed?: string;
  readonly regressions?: string;
  readonly out?: string;
  readonly json?: true;
}
