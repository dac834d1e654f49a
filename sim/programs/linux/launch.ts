/** Builds the stepper, and starts the empty one of which all others are forks. */
import { spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { getSystemErrorName } from 'node:util';
import { NotSimulatedError } from '../../engine/index.ts';
import { compiledC, NativeError } from '../../support/io/index.ts';
import { wordAt, words } from './abi.ts';
import { STEPPER_BASE } from './address-space.ts';
import { callNumber } from './call-names.ts';
import { limits } from './limits.ts';
import { Stepper } from './stepper.ts';

// prettier-ignore
const FLAGS = [
  '-O2', '-fpie', '-ffreestanding', '-fno-stack-protector', '-fcf-protection=none',
  '-U_FORTIFY_SOURCE', '-mgeneral-regs-only', '-nostdlib', '-static', '-s',
  `-Wl,-Ttext-segment=0x${STEPPER_BASE.toString(16)}`, '-Wl,--no-relax',
];
const [COMMANDS_FAR_END, REPORTS_FAR_END] = [4, 5];
const [TICKS_PER_SECOND, CALL_NUMBERS] = [250, 512];

/** The argument with the address (from 1), the most bytes, and the argument with the length. */
type Ahead = readonly [address: number, most: number, length?: number];
const PATH = 256;
/** The memory that frequent calls read. It only saves time. */
// prettier-ignore
const AHEAD: Readonly<Record<string, readonly Ahead[]>> = {
  futex: [[1, 4], [4, 16]], write: [[2, 16_384, 3]], nanosleep: [[1, 16]],
  clock_nanosleep: [[3, 16]], rt_sigprocmask: [[2, 8]], rt_sigaction: [[2, 32]],
  sigaltstack: [[1, 24]], epoll_ctl: [[4, 12]], writev: [[2, 128]], poll: [[1, 64]],
  openat: [[2, PATH]], newfstatat: [[2, PATH]], stat: [[1, PATH]], readlink: [[1, PATH]],
  access: [[1, PATH]], pwrite64: [[2, 16_384, 3]], sendto: [[2, 16_384, 3], [5, 128, 6]],
  recvfrom: [[6, 4]], sendmsg: [[2, 56]], recvmsg: [[2, 56]], readv: [[2, 128]], accept4: [[3, 4]],
  connect: [[2, 128, 3]], setsockopt: [[4, 16, 5]], getsockopt: [[5, 4]], getsockname: [[3, 4]],
  getpeername: [[3, 4]], timerfd_settime: [[3, 32]],
};

function settings(): Buffer {
  const table = Buffer.alloc(CALL_NUMBERS * 8);
  for (const [name, parts] of Object.entries(AHEAD)) {
    parts.forEach(([address, most, length = 0], i) => {
      table.set([address, length, most & 0xff, most >> 8], 8 * callNumber(name) + 4 * i);
    });
  }
  const bounds = words(limits.computing.most * TICKS_PER_SECOND, limits.memory.most / 1024);
  return Buffer.concat([bounds, table]);
}

const needsCompiler = (why: string) =>
  `a Linux executable needs a C compiler once (${why}): apt-get install gcc libc6-dev, or set CC`;

/** For `LD_PRELOAD`; see preload/preload.c. */
export const preloadLibrary = (): string =>
  compiledC(
    'sim/programs/linux/preload',
    'preload.so',
    ['-O2', '-shared', '-fpic', '-ldl'],
    needsCompiler,
  );

let first: Promise<Stepper> | null = null;

/** Rejects with a `NativeError` or a `NotSimulatedError` if this machine cannot run it. */
export function emptyStepper(): Promise<Stepper> {
  first ??= launch().catch((error: unknown) => {
    first = null;
    throw error;
  });
  return first;
}

async function launch(): Promise<Stepper> {
  const path = compiledC('sim/programs/linux/native', 'stepper', FLAGS, needsCompiler);
  const child = spawn(path, [], { stdio: ['pipe', 'pipe', 'ignore'], env: {} });
  const greeting = await new Promise<Buffer>((resolve, reject) => {
    const refuse = (why: string) => reject(cannotRun(path, why));
    child.stdout.once('data', resolve);
    child.once('error', ({ message }) => refuse(message));
    child.once('close', (code, signal) => refuse(`it ended with ${signal ?? code}`));
  });
  const [error = 0, threads = 0, settingsAt = 0, scratch = 0, traps = 0, ...rest] = Array.from(
    { length: greeting.length / 8 },
    (_, i) => wordAt(greeting, 8 * i),
  );
  const [selectBudget = 0, ...clocks] = rest;
  if (error !== 0) throw forbidden(getSystemErrorName(error));
  const aheadArguments: number[][] = [];
  for (const [name, parts] of Object.entries(AHEAD))
    aheadArguments[callNumber(name)] = parts.map(([address]) => address);
  const pid = child.pid as number;
  try {
    const pipes = [
      `/proc/${pid}/fd/${COMMANDS_FAR_END}`,
      `/proc/${pid}/fd/${REPORTS_FAR_END}`,
    ] as const;
    const layout = { threads, scratch, traps, selectBudget, clocks };
    const stepper = new Stepper(pipes, { layout, aheadArguments }, () => pid);
    await new Promise<void>((resolve) => void child.stdin.end('.', resolve));
    stepper.receive();
    stepper.write(settingsAt, settings());
    return stepper;
  } catch (cause) {
    child.kill('SIGKILL');
    throw cannotRun(path, `it needs /proc and a real x64 processor: ${(cause as Error).message}`);
  } finally {
    (child.stdout as Socket).destroy();
    child.unref();
  }
}

const cannotRun = (path: string, why: string) =>
  new NativeError(
    `cannot run ${path}, which holds a Linux executable (${why}): if its folder is mounted ` +
      'noexec, install Schism elsewhere; an emulator of x64 cannot run it',
  );

/** An emulator of x64 on another processor ends here. */
const forbidden = (code: string) =>
  new NotSimulatedError(
    `this kernel forbids the seccomp filter that a Linux executable needs (${code}): use a ` +
      "virtual machine, or a container with Docker's default profile on a real x64 processor",
    'not-supported',
  );
