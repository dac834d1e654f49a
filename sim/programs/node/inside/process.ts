/**
 * `process`: one object for all programs. Members that are the same for all are defined here, and
 * the others are looked up in the current program. This lets shared packages see the right process.
 */
import { EventEmitter } from 'node:events';
import type * as Fs from 'node:fs';
import { constants } from 'node:os';
import { resolve } from 'node:path';
import { format, parseEnv } from 'node:util';
import { drawNewPid } from '../../machine/restarts.ts';
import { running, runtime } from '../runtime.ts';
import { fineUptime, hrtimeMs } from './fine-clock.ts';
import type { Builtins } from './running.ts';
import { keepConstructors } from './constructors.ts';
import { modeOf } from './fs/arguments.ts';
import { fsModule } from './fs/index.ts';
import { emitWarning } from './loop/warnings.ts';
import { overlay, perProcess } from './overlay.ts';
import { quietRefusal, refusal, refusing } from './refusal.ts';
import type { Call } from './timer-queue.ts';
import { coded, expectInteger, expectType, outOfRange, wrongType } from './wrong-argument.ts';

const host = process;
const own = (): Builtins => running().own;

function ownPid(): number {
  const it = runtime.current;
  if (it === null) return 1;
  // A package that reads the pid while it loads must not be shared.
  it.own.changes++;
  return it.startOptions.pid ?? perProcess('pid', () => drawNewPid(it) ?? 1);
}

function highResolution(before?: [number, number]): [number, number] {
  const now = hrtimeMs();
  let seconds = Math.floor(now / 1000);
  let nanoseconds = Math.round((now % 1000) * 1_000_000);
  if (before !== undefined) {
    if (!Array.isArray(before)) throw wrongType('time', 'an instance of Array', before);
    if (before.length !== 2) throw outOfRange('time', '2', before.length);
    seconds -= before[0];
    nanoseconds -= before[1];
    if (nanoseconds < 0) {
      seconds--;
      nanoseconds += 1_000_000_000;
    }
  }
  return [seconds, nanoseconds];
}
const bigint = () => BigInt(Math.round(hrtimeMs() * 1_000_000));

const fs = fsModule as unknown as typeof Fs;

function chdir(directory: string): void {
  expectType('directory', 'string', directory);
  const { cwd } = own();
  const path = resolve(directory);
  const stats = fs.statSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory() !== true) {
    const [code, errno, words] =
      stats === undefined
        ? ['ENOENT', -2, 'no such file or directory']
        : ['ENOTDIR', -20, 'not a directory'];
    const error = new Error(`${code}: ${words}, chdir '${cwd}' -> '${directory}'`);
    throw Object.assign(error, { errno, code, syscall: 'chdir', path: cwd, dest: directory });
  }
  own().changes++;
  own().cwd = fs.realpathSync(path);
}

const signalError = (syscall: string, code: string, errno: number) =>
  Object.assign(new Error(`${syscall} ${code}`), { errno, code, syscall });

/** A program can signal only itself, because its machine has no other processes. */
function kill(pid: unknown, signal: string | number = 'SIGTERM'): true {
  if (!Number.isInteger(Number(pid ?? NaN))) throw wrongType('pid', 'of type number', pid);
  const [name] = Object.entries(constants.signals).find((one) => one.includes(signal)) ?? [];
  if (name === undefined && signal !== 0) {
    if (Number.isInteger(signal)) throw signalError('kill', 'EINVAL', -22);
    throw coded('ERR_UNKNOWN_SIGNAL', `Unknown signal: ${signal}`, TypeError);
  }
  // After a restart with a new pid, a pid file names the ended process 1.
  const init = running().startOptions.pid === undefined ? [] : [1];
  const alive = [0, -1, ownPid(), -ownPid(), ...init];
  if (!alive.includes(Number(pid))) throw signalError('kill', 'ESRCH', -3);
  if (name === undefined) return true;
  if (/^SIG(?:STOP|TSTP)$/.test(name)) {
    throw refusal(`process.kill with ${name} is not simulated: use the fault pause`);
  }
  const it = running();
  if (name === 'SIGKILL' || own().events.listenerCount(name) === 0) it.signal(name);
  else it.timers.soon(() => it.signal(name), 0);
  if (it.end !== null) it.exit(it.end.code);
  return true;
}

function exit(...given: [code?: unknown]): never {
  if (given.length > 0) own().process.exitCode = given[0];
  return running().exit(Number(own().process.exitCode ?? 0));
}

/** Programs can read these back. The disk does not check permissions. */
const identity = () =>
  perProcess('identity', () => ({ uid: 0, euid: 0, gid: 0, egid: 0, groups: [0], umask: 0o22 }));
/** Every name exists, because the machine does not know the users of the program's image. */
function idOf(id: unknown, name = 'id'): number {
  if (typeof id === 'string') return id === 'root' ? 0 : 1000;
  if (typeof id !== 'number') throw wrongType(name, 'one of type number or string', id);
  expectInteger(name, id, 0, 2 ** 32 - 1);
  return id;
}

function setgroups(ids: unknown): void {
  if (!Array.isArray(ids)) throw wrongType('groups', 'an instance of Array', ids);
  identity().groups = ids.map((id, i) => idOf(id, `groups[${i}]`));
}

function umask(mask?: number | string): number {
  const before = identity().umask;
  if (mask !== undefined) identity().umask = modeOf(mask, undefined, 'mask') & 0o777;
  return before;
}

function cpuUsage(before?: Readonly<Record<string, number>>): object {
  if (before) expectType('prevValue', 'object', before);
  for (const name of before ? ['user', 'system'] : []) {
    const value = before?.[name] as number;
    expectType(`prevValue.${name}`, 'number', value);
    if (value >= 0 && value <= Number.MAX_SAFE_INTEGER) continue;
    const message = `The property 'prevValue.${name}' is invalid. Received ${value}`;
    throw coded('ERR_INVALID_ARG_VALUE', message, RangeError);
  }
  return { user: 0, system: 0 };
}

function activeResources(): string[] {
  const { servers, sockets, timers, immediates } = running();
  return [
    ...[...servers.values()].filter(({ holds }) => holds !== false).map(() => 'TCPServerWrap'),
    ...[...sockets.values()].filter(({ holds }) => holds).map(() => 'TCPSocketWrap'),
    ...Array.from({ length: timers.referenced }, () => 'Timeout'),
    ...immediates.filter((one) => one.hasRef()).map(() => 'Immediate'),
  ];
}

const usage = ['userCPUTime', 'systemCPUTime', 'maxRSS', 'sharedMemorySize', 'unsharedDataSize'];
usage.push('unsharedStackSize', 'minorPageFault', 'majorPageFault', 'swappedOut', 'fsRead');
usage.push('fsWrite', 'ipcSent', 'ipcReceived', 'signalsCount', 'voluntaryContextSwitches');
usage.push('involuntaryContextSwitches');

/** The Node that is imitated. It is fixed, because packages choose code paths by it. */
const VERSION = '26.15.1';

/** `process.ref` and `process.unref`. */
const calling = (name: 'ref' | 'unref') => (handle: unknown) => {
  const methods = Object(handle) as Record<PropertyKey, unknown>;
  const method = methods[Symbol.for(`nodejs.${name}`)] || methods[name];
  if (typeof method === 'function') method.call(handle);
};

const common: Record<PropertyKey, unknown> = {
  version: `v${VERSION}`,
  versions: {
    node: VERSION,
    v8: '14.6.202.34-node.59',
    uv: '1.52.1',
    modules: '147',
    napi: '10',
    openssl: '3.5.10',
    undici: '8.14.1',
  },
  release: { name: 'node', lts: 'Lithium' },
  features: {
    inspector: false,
    debug: false,
    uv: true,
    ipv6: true,
    tls_alpn: true,
    tls_sni: true,
    tls_ocsp: false,
    tls: true,
    cached_builtins: true,
    require_module: true,
    openssl_is_boringssl: false,
    dtls: false,
    quic: false,
    // Plugin loaders check this before they import a .ts file.
    typescript: 'strip',
  },
  debugPort: 9229,
  sourceMapsEnabled: true,
  get mainModule() {
    return runtime.current?.own.main;
  },
  report: {
    // Packages read the header to choose between glibc and musl.
    getReport: () => ({ header: { glibcVersionRuntime: '2.36' }, sharedObjects: [] }),
    ...refusing('process.report', 'writeReport', 'it describes the real process'),
  },
  config: { target_defaults: {}, variables: {} },
  allowedNodeEnvironmentFlags: new Set(),
  argv0: 'node',
  execPath: '/usr/bin/node',
  title: 'node',
  get pid() {
    return ownPid();
  },
  ppid: 0,
  platform: 'linux',
  arch: 'x64',
  nextTick: (call: Call, ...given: unknown[]) => host.nextTick(call, ...given),
  cwd: () => own().cwd,
  chdir,
  loadEnvFile(path = '.env') {
    const env = own().process['env'] as object;
    const text = fs.readFileSync(path, 'utf8');
    Object.assign(env, { ...parseEnv(text), ...env });
  },
  setSourceMapsEnabled: (isOn: unknown) => expectType('val', 'boolean', isOn),
  umask,
  abort() {
    running().hangUp({ code: 134 });
    running().exit(134);
  },
  exit,
  reallyExit: exit,
  kill,
  uptime: () => fineUptime() / 1000,
  hrtime: Object.assign(highResolution, { bigint }),
  memoryUsage: Object.assign(
    () => ({ rss: 5e7, heapTotal: 2e7, heapUsed: 1e7, external: 1e6, arrayBuffers: 1e4 }),
    { rss: () => 5e7 },
  ),
  cpuUsage,
  threadCpuUsage: cpuUsage,
  ref: calling('ref'),
  unref: calling('unref'),
  resourceUsage: () => ({ ...Object.fromEntries(usage.map((name) => [name, 0])), maxRSS: 50_000 }),
  constrainedMemory: () => 0,
  availableMemory: () => 1e9,
  getActiveResourcesInfo: activeResources,
  // Undocumented, but loggers and async hooks call it.
  _rawDebug: (...given: unknown[]) => running().print('stderr', format(...given)),
  emitWarning,
  // Some packages try this, and fall back if it throws.
  binding() {
    throw quietRefusal('process.binding is not simulated: use the modules of Node');
  },
  ...refusing('process', 'dlopen', 'it loads native code'),
  ...refusing('process', 'execve', 'it starts another executable'),
  ...refusing('process', 'addUncaughtExceptionCaptureCallback', 'listen for uncaughtException'),
  finalization: refusing(
    'process.finalization',
    'register registerBeforeExit unregister',
    'listen for exit',
  ),
  setUncaughtExceptionCaptureCallback(capture: ((error: unknown) => void) | null) {
    if (capture !== null && typeof capture !== 'function') {
      throw wrongType('fn', 'of type function or null', capture);
    }
    if (capture !== null && own().captureUncaught !== null) {
      const message =
        '`process.setupUncaughtExceptionCapture()` was called while a capture callback was ' +
        'already active';
      throw coded('ERR_UNCAUGHT_EXCEPTION_CAPTURE_ALREADY_SET', message);
    }
    own().changes++;
    own().captureUncaught = capture;
  },
  hasUncaughtExceptionCaptureCallback: () => own().captureUncaught !== null,
  getuid: () => identity().uid,
  geteuid: () => identity().euid,
  getgid: () => identity().gid,
  getegid: () => identity().egid,
  getgroups: () => [...identity().groups],
  setuid: (id: unknown) => void (identity().uid = identity().euid = idOf(id)),
  seteuid: (id: unknown) => void (identity().euid = idOf(id)),
  setgid: (id: unknown) => void (identity().gid = identity().egid = idOf(id)),
  setegid: (id: unknown) => void (identity().egid = idOf(id)),
  setgroups,
  initgroups(user: unknown, group: unknown) {
    idOf(user, 'user');
    identity().groups = [idOf(group, 'extraGroup')];
  },
  // Without this tag, some packages assume that they run in a browser.
  [Symbol.toStringTag]: 'process',
};

const emitterMethods = ['on', 'once', 'off', 'addListener', 'removeListener', 'removeAllListeners'];
emitterMethods.push('prependListener', 'prependOnceListener', 'listeners', 'rawListeners');
emitterMethods.push('listenerCount', 'eventNames', 'setMaxListeners', 'getMaxListeners');
for (const name of emitterMethods) {
  common[name] = (...given: unknown[]) => {
    const { events } = own();
    if ((given[0] === 'SIGKILL' || given[0] === 'SIGSTOP') && /^(?:on|add|prepend)/.test(name)) {
      throw signalError('uv_signal_start', 'EINVAL', -22);
    }
    const method = events[name as keyof EventEmitter] as Call;
    const result = method.apply(events, given);
    return result === events ? simulatedProcess : result;
  };
}

keepConstructors(common, host);

const { process: Process } = { process: class extends EventEmitter {} };
Object.setPrototypeOf(common, Process.prototype);

export const simulatedProcess: object = overlay(common, {
  read: () => runtime.current?.own.process,
  write: () => own().process,
});

/** Registers the function behind `process.getBuiltinModule`. */
export function nameModules(find: (name: string) => unknown): void {
  common['getBuiltinModule'] = (id: string) => {
    expectType('id', 'string', id);
    return find(id);
  };
}

/** Emits through `process.emit`, which some packages replace to detect the exit. */
export const emit = (event: string, ...given: unknown[]): boolean =>
  (simulatedProcess as Builtins['process']).emit(event, ...given);
