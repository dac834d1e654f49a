/** The devices, and the few files of /proc, /sys and /etc that runtimes read. */
import { tcp } from '../../machine/index.ts';
import { E, MILLISECOND, S, SECOND, USER } from '../abi.ts';
import { uptimeOf } from '../choices.ts';
import { PROCESSORS, randomBytes } from '../kernel.ts';
import type { Kernel, OpenFile, Status, Thread } from '../kernel.ts';
import { NAME_SERVER } from '../net/dns.ts';
import { networkOf } from '../net/network.ts';
import { EPOCH } from '../stepper.ts';
import { encodeText } from '../text.ts';
import { BaseFile } from './open-file.ts';
import { procEntry } from './proc.ts';
import { HOME } from './tree.ts';

export const MEMORY_KB = 2 * 1024 * 1024;
const MOST_DEVICE_BYTES = 32 * 1024 * 1024;

const DEVICES: Record<string, number> = {
  null: 0x103,
  zero: 0x105,
  full: 0x107,
  random: 0x108,
  urandom: 0x109,
};

export class Device extends BaseFile {
  readonly name: string;

  constructor(name: string, flags: number) {
    super(flags);
    this.name = name;
  }
  override get lockTarget(): string {
    return this.name;
  }
  override read({ kernel }: Thread, length: number): Uint8Array {
    const count = this.name === 'null' ? 0 : Math.min(length, MOST_DEVICE_BYTES);
    return this.name.endsWith('random') ? randomBytes(kernel, count) : Buffer.alloc(count);
  }
  override write(_thread: Thread, bytes: Buffer): number {
    return this.name === 'full' ? E.NOSPC : bytes.length;
  }
  override status(): Status {
    return { mode: S.CHR | 0o666, device: DEVICES[this.name] ?? 0 };
  }
}

export class TextFile extends BaseFile {
  private readonly bytes: Buffer;
  position = 0;
  /** The files of /proc have none. */
  private readonly size: number;

  constructor(text: string, flags: number, hasSize = false) {
    super(flags);
    this.bytes = encodeText(text);
    this.size = hasSize ? this.bytes.length : 0;
  }
  readAt(_kernel: Kernel, position: number, length: number): Buffer {
    return this.bytes.subarray(position, position + length);
  }

  override read({ kernel }: Thread, length: number): Uint8Array {
    const bytes = this.readAt(kernel, this.position, length);
    this.position += bytes.length;
    return bytes;
  }
  override status(): Status {
    return { mode: S.REG | 0o444, size: this.size };
  }
}

const cores = () => `0-${PROCESSORS - 1}\n`;
const describeCore = (_: unknown, i: number) =>
  `processor\t: ${i}\nphysical id\t: 0\ncore id\t: ${i}\n\n`;

/** Node counts its processors here. The start time of a process counts from `btime`. */
function describeMachine({ kernel }: Thread): string {
  const times = ['', ...Array(PROCESSORS).keys()].map((core) => `cpu${core}${' 0'.repeat(10)}\n`);
  const boot = EPOCH + Math.floor(kernel.wallOffset / SECOND) - kernel.clockShift;
  return `${times.join('')}btime ${boot}\n`;
}

/** psutil prints a warning if one of the details is missing. */
function describeMemory(): string {
  const half = MEMORY_KB / 2;
  const totals = { MemTotal: MEMORY_KB, MemFree: half, MemAvailable: half };
  const details = { Buffers: 0, Cached: 0, Active: half, Inactive: 0, Shmem: 0 };
  return Object.entries({ ...totals, ...details })
    .map(([name, kilobytes]) => `${name}: ${kilobytes} kB\n`)
    .join('');
}

const texts = new Map<string, (thread: Thread) => string>(
  Object.entries({
    '/etc/hosts': ({ kernel }: Thread) =>
      '127.0.0.1 localhost\n::1 ip6-localhost\n' +
      `${tcp.ownAddress(networkOf(kernel))} ${kernel.options.id}\n`,
    '/etc/resolv.conf': () => `nameserver ${NAME_SERVER.host}\noptions ndots:0\n`,
    '/proc/sys/net/core/somaxconn': () => '4096\n',
    // Java looks here to find out whether IPv6 works.
    '/proc/net/if_inet6': () => `${'1'.padStart(32, '0')} 01 80 10 80       lo\n`,
    '/etc/hostname': ({ kernel }: Thread) => `${kernel.options.id}\n`,
    '/etc/passwd': () => `root:x:0:0::/root:/bin/sh\nnode:x:${USER}:${USER}::${HOME}:/bin/sh\n`,
    '/etc/group': () => `root:x:0:\nnode:x:${USER}:\n`,
    '/etc/nsswitch.conf': () => 'passwd: files\ngroup: files\nhosts: files dns\n',
    '/proc/cpuinfo': () => Array.from({ length: PROCESSORS }, describeCore).join(''),
    '/proc/stat': describeMachine,
    '/proc/meminfo': describeMemory,
    '/proc/uptime': ({ kernel }: Thread) => `${(uptimeOf(kernel) / SECOND).toFixed(2)} 0.00\n`,
    // The clock of rules, which `nowMs` of `schism/observe` reads.
    '/proc/schism_now_ms': ({ kernel }: Thread) =>
      `${((kernel.now + kernel.trueOffset) / MILLISECOND).toFixed(3)}\n`,
    '/sys/devices/system/cpu/online': cores,
    '/sys/devices/system/cpu/possible': cores,
  }),
);

const STANDARD = ['/dev/stdin', '/dev/stdout', '/dev/stderr'];

/** Opens an absolute path if it is made up. Opening has no effect, so `stat` may use it too. */
export function openMadeUp(thread: Thread, path: string, flags: number): OpenFile | null {
  const entry = procEntry(thread, path);
  if (entry?.kind === 'file') return new TextFile(entry.text(), flags);
  if (entry?.kind === 'link' && typeof entry.target !== 'string') return entry.target;
  const text = texts.get(path);
  if (text !== undefined) return new TextFile(text(thread), flags, path.startsWith('/etc/'));
  const [, device] = /^\/dev\/(null|zero|full|u?random)$/.exec(path) ?? [];
  if (device !== undefined) return new Device(device, flags);
  const [, descriptor = STANDARD.indexOf(path)] = /^\/dev\/fd\/(\d+)$/.exec(path) ?? [];
  return thread.process.descriptors.get(Number(descriptor))?.file ?? null;
}
