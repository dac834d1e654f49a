/**
 * `process`, one object for everybody: what is alike for all programs stands here, all else is
 * looked up with the one that asks. So packages that several programs share find the right one.
 */
import type { EventEmitter } from 'node:events';
import type * as Fs from 'node:fs';
import { parseEnv } from 'node:util';
import { running, turn } from '../turn.ts';
import type { Builtins } from './running.ts';
import { fsModule } from './fs/index.ts';
import { overlay } from './overlay.ts';
import { quietRefusal, refusal } from './refusal.ts';
import type { Call } from './timer-queue.ts';

const host = process;
const own = (): Builtins => running().own;

function highResolution(before?: readonly [number, number]): [number, number] {
  const now = running().uptime() + 1000;
  let seconds = Math.floor(now / 1000);
  let nanoseconds = Math.round((now % 1000) * 1_000_000);
  if (before !== undefined) {
    seconds -= before[0];
    nanoseconds -= before[1];
    if (nanoseconds < 0) {
      seconds--;
      nanoseconds += 1_000_000_000;
    }
  }
  return [seconds, nanoseconds];
}
const bigint = () => BigInt(Math.round((running().uptime() + 1000) * 1_000_000));

const refuse = (what: string) => () => {
  throw refusal(`process.${what} is not simulated: it would change the real process`);
};

/** The same on every Node: packages choose their ways by it. The oldest that runs Schism. */
const VERSION = '20.19.0';

const common: Record<PropertyKey, unknown> = {
  version: `v${VERSION}`,
  versions: { node: VERSION, v8: '11.3.244.8-node.26', modules: '115', openssl: '3.0.15' },
  release: { name: 'node' },
  features: { inspector: false, ipv6: true, tls: true },
  config: { target_defaults: {}, variables: {} },
  allowedNodeEnvironmentFlags: new Set(),
  argv0: 'node',
  execPath: '/usr/bin/node',
  title: 'node',
  pid: 1,
  ppid: 0,
  platform: 'linux',
  arch: 'x64',
  connected: false,
  nextTick: (call: Call, ...given: unknown[]) => host.nextTick(call, ...given),
  cwd: () => '/app',
  chdir: refuse('chdir'),
  loadEnvFile(path = '.env') {
    const env = own().process['env'] as object;
    const text = (fsModule as unknown as typeof Fs).readFileSync(path, 'utf8');
    Object.assign(env, { ...parseEnv(text), ...env });
  },
  setSourceMapsEnabled() {},
  umask: () => 18,
  abort: () => running().exit(134),
  exit(code?: unknown) {
    running().exit(Number(code ?? own().process.exitCode ?? 0));
  },
  reallyExit: (code?: unknown) => running().exit(Number(code ?? 0)),
  /** A program may end itself; of others it knows nothing. */
  kill(pid: number, signal: unknown = 'SIGTERM') {
    if (signal === 0) return true;
    if (pid !== 1) throw Object.assign(new Error('kill ESRCH'), { code: 'ESRCH', syscall: 'kill' });
    if (!own().events.emit(String(signal), signal)) running().exit(143);
    return true;
  },
  uptime: () => running().uptime() / 1000,
  hrtime: Object.assign(highResolution, { bigint }),
  memoryUsage: Object.assign(
    () => ({ rss: 5e7, heapTotal: 2e7, heapUsed: 1e7, external: 1e6, arrayBuffers: 1e4 }),
    { rss: () => 5e7 },
  ),
  cpuUsage: () => ({ user: 0, system: 0 }),
  resourceUsage: () => ({ userCPUTime: 0, systemCPUTime: 0, maxRSS: 50_000 }),
  constrainedMemory: () => 0,
  availableMemory: () => 1e9,
  getActiveResourcesInfo: () => [],
  emitWarning(warning: unknown) {
    running().print('stderr', `(node) ${String(warning)}`);
  },
  // Packages try this one, and do without.
  binding() {
    throw quietRefusal('process.binding is not simulated: use the modules of Node');
  },
  dlopen: refuse('dlopen'),
  setUncaughtExceptionCaptureCallback: refuse('setUncaughtExceptionCaptureCallback'),
  hasUncaughtExceptionCaptureCallback: () => false,
  getuid: () => 0,
  geteuid: () => 0,
  getgid: () => 0,
  getegid: () => 0,
  getgroups: () => [0],
  // Object.entries passes over symbols, and without this one packages believe to be in a browser.
  [Symbol.toStringTag]: 'process',
};

const emitterMethods = ['on', 'once', 'off', 'addListener', 'removeListener', 'removeAllListeners'];
emitterMethods.push('prependListener', 'prependOnceListener', 'listeners', 'rawListeners');
emitterMethods.push('listenerCount', 'eventNames', 'setMaxListeners', 'getMaxListeners');
for (const name of emitterMethods) {
  common[name] = (...given: unknown[]) => {
    const { events } = own();
    const method = events[name as keyof EventEmitter] as Call;
    const result = method.apply(events, given);
    return result === events ? simulatedProcess : result;
  };
}

export const simulatedProcess: object = overlay(common, {
  read: () => turn.current?.own.process,
  write: () => own().process,
});

/** Makes the modules of Node known to `process.getBuiltinModule`. */
export function nameModules(find: (name: string) => unknown): void {
  common['getBuiltinModule'] = find;
}

/** By `process.emit`, which packages replace to hear of the end. */
export const emit = (event: string, ...given: unknown[]): boolean =>
  (simulatedProcess as Builtins['process']).emit(event, ...given);
