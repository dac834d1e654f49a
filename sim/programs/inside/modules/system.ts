/** node:os, node:v8 and node:perf_hooks. They describe the same fixed machine on every host. */
import os from 'node:os';
import perfHooks from 'node:perf_hooks';
import v8 from 'node:v8';
import { running } from '../../runtime.ts';
import { ownAddress } from '../net/index.ts';
import { ownHook } from '../async-context.ts';
import { perProcess } from '../overlay.ts';
import { performance, performanceClasses } from '../performance.ts';
import { advise, refusing } from '../refusal.ts';
import { expectFunction } from '../wrong-argument.ts';

const env = () => running().own.process['env'] as NodeJS.ProcessEnv;
const priority = () => perProcess('priority', () => ({ value: 0 }));

export const osModule = {
  ...os,
  hostname: () => running().id,
  platform: () => 'linux',
  type: () => 'Linux',
  arch: () => 'x64',
  machine: () => 'x86_64',
  release: () => '6.1.0',
  version: () => '#1 SMP',
  endianness: () => 'LE',
  availableParallelism: () => 1,
  cpus: () => [
    { model: 'simulated', speed: 1000, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } },
  ],
  uptime: () => Math.floor(running().uptime() / 1000),
  loadavg: () => [0, 0, 0],
  freemem: () => 1_000_000_000,
  totalmem: () => 2_000_000_000,
  tmpdir: () =>
    (env()['TMPDIR'] || env()['TMP'] || env()['TEMP'] || '/tmp').replace(/(?<=.)\/$/, ''),
  homedir: () => env()['HOME'] ?? '/root',
  userInfo: () => ({ username: 'root', uid: 0, gid: 0, shell: '/bin/sh', homedir: '/root' }),
  networkInterfaces: () => ({
    eth0: [{ address: ownAddress(), netmask: '255.0.0.0', family: 'IPv4', internal: false }],
  }),
  setPriority: (...given: number[]) => void (priority().value = given.at(-1) ?? 0),
  getPriority: () => priority().value,
};

const REAL_HEAP = 'all simulated programs share one real heap';
const heap = {
  total_heap_size: 20_000_000,
  used_heap_size: 10_000_000,
  heap_size_limit: 2_000_000_000,
  total_available_size: 2_000_000_000,
  total_physical_size: 20_000_000,
  malloced_memory: 1_000_000,
  external_memory: 1_000_000,
};
type PromiseHooks = Record<string, (promise: never) => void>;

function hookPromises(callbacks: PromiseHooks): () => void {
  const own = Object.entries(callbacks).map(([name, hook]) => {
    expectFunction(`${name}Hook`, hook);
    return [name, ownHook(hook)];
  });
  const stop = v8.promiseHooks.createHook(Object.fromEntries(own) as object) as () => void;
  running().own.releases.push(stop);
  return stop;
}

export const v8Module = {
  ...v8,
  // Looked up late: `patches/values.ts` replaces it after this file is evaluated.
  deserialize: (bytes: Buffer): unknown => v8.deserialize(bytes),
  getHeapStatistics: () => ({ ...heap }),
  getHeapSpaceStatistics: () => [],
  getHeapCodeStatistics: () => ({ code_and_metadata_size: 0, bytecode_and_metadata_size: 0 }),
  setFlagsFromString: () => advise('v8.setFlagsFromString is not simulated: it has no effect'),
  promiseHooks: {
    createHook: hookPromises,
    onInit: (init: () => void) => hookPromises({ init }),
    onBefore: (before: () => void) => hookPromises({ before }),
    onAfter: (after: () => void) => hookPromises({ after }),
    onSettled: (settled: () => void) => hookPromises({ settled }),
  },
  ...refusing('v8', 'getHeapSnapshot writeHeapSnapshot setHeapSnapshotNearHeapLimit', REAL_HEAP),
  ...refusing('v8', 'takeCoverage stopCoverage queryObjects GCProfiler', REAL_HEAP),
};

/** Code takes no simulated time, so the event loop is never late. */
const noDelay = { count: 0, min: 0, max: 0, mean: 0, stddev: 0, exceeds: 0 };
export const perfHooksModule: object = {
  ...performanceClasses,
  constants: perfHooks.constants,
  performance,
  monitorEventLoopDelay: () => ({
    ...noDelay,
    percentiles: new Map(),
    enable: () => true,
    disable: () => true,
    reset() {},
    percentile: () => 0,
    percentileBigInt: () => 0n,
  }),
  createHistogram: (options?: object) =>
    Object.assign(
      perfHooks.createHistogram(options),
      refusing('histogram', 'recordDelta', 'use record'),
    ),
};
