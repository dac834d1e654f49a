/** node:os, node:v8 and node:perf_hooks. They describe the same fixed machine on every host. */
import os from 'node:os';
import perfHooks from 'node:perf_hooks';
import v8 from 'node:v8';
import { running } from '../../runtime.ts';
import { ownAddress } from '../../../machine/net/names.ts';
import { ownHook } from '../async-context.ts';
import { perProcess } from '../overlay.ts';
import { performance, performanceClasses } from '../performance.ts';
import { advise, refusing } from '../refusal.ts';
import { expectFunction, expectInteger } from '../wrong-argument.ts';
import { createHistogram, monitorEventLoopDelay } from './histograms.ts';

const env = () => running().own.process['env'] as NodeJS.ProcessEnv;
const priority = () => perProcess('priority', () => ({ value: 0 }));

const expectPid = (pid: unknown) => expectInteger('pid', pid, -(2 ** 31), 2 ** 31 - 1);

function networkInterface(address: string, internal: boolean): object[] {
  const bytes = internal ? [0, 0, 0, 0, 0, 0] : [2, 0x42, ...address.split('.').map(Number)];
  const mac = bytes.map((byte) => byte.toString(16).padStart(2, '0')).join(':');
  return [{ address, netmask: '255.0.0.0', family: 'IPv4', mac, internal, cidr: `${address}/8` }];
}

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
  userInfo(options?: { readonly encoding?: string }) {
    const text = (value: string) => (options?.encoding === 'buffer' ? Buffer.from(value) : value);
    const [username, homedir, shell] = ['root', '/root', '/bin/sh'].map(text);
    return { uid: 0, gid: 0, username, homedir, shell };
  },
  networkInterfaces: () => ({
    lo: networkInterface('127.0.0.1', true),
    eth0: networkInterface(ownAddress(running()), false),
  }),
  setPriority(first: number, second?: number) {
    expectPid(second === undefined ? 0 : first);
    const value = second === undefined ? first : second;
    expectInteger('priority', value, -20, 19);
    priority().value = value;
  },
  getPriority(pid = 0) {
    expectPid(pid);
    return priority().value;
  },
};

// As in Node, `${os.hostname}` calls the function.
for (const [name, real] of Object.entries(os)) {
  const own = Reflect.get(osModule, name) as () => unknown;
  if (typeof real === 'function' && Symbol.toPrimitive in real) {
    Object.assign(own, { [Symbol.toPrimitive]: () => own() });
  }
}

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
  ...refusing('v8', 'getCppHeapStatistics setHeapProfileNearHeapLimit startHeapProfile', REAL_HEAP),
  ...refusing('v8', 'startCpuProfile', 'code takes no simulated time'),
};

export const perfHooksModule: object = {
  ...performanceClasses,
  constants: perfHooks.constants,
  performance,
  monitorEventLoopDelay,
  createHistogram,
  eventLoopUtilization: performance.eventLoopUtilization,
  timerify: performance.timerify,
  ...refusing('perf_hooks', 'createSlidingWindowHistogram importHistogram', 'use createHistogram'),
};
