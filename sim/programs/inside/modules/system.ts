/** node:os, node:v8, node:perf_hooks: one and the same machine for everybody. */
import os from 'node:os';
import perfHooks from 'node:perf_hooks';
import v8 from 'node:v8';
import { running } from '../../turn.ts';
import { ownAddress } from '../net/index.ts';
import { performance } from '../performance.ts';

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
  tmpdir: () => '/tmp',
  homedir: () => '/root',
  userInfo: () => ({ username: 'root', uid: 0, gid: 0, shell: '/bin/sh', homedir: '/root' }),
  networkInterfaces: () => ({
    eth0: [{ address: ownAddress(), netmask: '255.0.0.0', family: 'IPv4', internal: false }],
  }),
  setPriority() {},
  getPriority: () => 0,
};

const heap = {
  total_heap_size: 20_000_000,
  used_heap_size: 10_000_000,
  heap_size_limit: 2_000_000_000,
  total_available_size: 2_000_000_000,
  total_physical_size: 20_000_000,
  malloced_memory: 1_000_000,
  external_memory: 1_000_000,
};
export const v8Module = {
  ...v8,
  getHeapStatistics: () => ({ ...heap }),
  getHeapSpaceStatistics: () => [],
  setFlagsFromString() {},
  writeHeapSnapshot: () => '',
};

export class PerformanceObserver {
  observe(): void {}
  disconnect(): void {}
  takeRecords(): readonly unknown[] {
    return [];
  }
  static readonly supportedEntryTypes: readonly string[] = [];
}
const histogram = { enable: () => true, disable: () => true, reset() {}, percentile: () => 0 };
export const perfHooksModule = {
  constants: perfHooks.constants,
  performance,
  PerformanceObserver,
  monitorEventLoopDelay: () => ({ ...histogram, min: 0, max: 0, mean: 0, stddev: 0 }),
  createHistogram: () => ({ ...histogram, record() {} }),
};
