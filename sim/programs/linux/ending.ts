/** Describes how a program has ended, with the stack trace that it has printed. */
import type { End } from '../machine/index.ts';
import { SIG, SIGNALS } from './abi.ts';
import { callNumber } from './call-names.ts';
import { caughtBy } from './crash-handler.ts';
import { withoutProject } from './files/places.ts';
import { threadsOf, type Kernel, type Process, type Thread } from './kernel.ts';
import { functionsOnStack, type StackTop } from './symbols.ts';

/** The first line of a crash in Go, Rust, Python, Java, Ruby, Deno, Bun and C++. */
const CRASH = new RegExp(
  [
    /panic: |fatal error: |SIG[A-Z]+: /,
    /thread '.*' (?:\(\d+\) )?(?:panicked|has overflowed)|Error: /,
    /Traceback \(most recent|Fatal Python error/,
    /Exception in thread "/,
    /\S+:\d+:in [`'].*\([A-Z][\w:]*\)$|error: |terminate called/,
  ]
    .map(({ source }) => `^(?:${source})`)
    .join('|'),
);
/** How Go, Rust and Python begin the report of a fatal signal. */
const RUNTIME_REPORT = /^(?:panic: |fatal error: |SIG[A-Z]+: |thread '|Fatal Python error)/;
/**
 * Something that the program needs is not installed, which says nothing about its logic. Only the
 * words of runtimes and their launchers count: a node may itself log "key 7: not found".
 */
const NOT_INSTALLED = new RegExp(
  [
    /^ModuleNotFoundError|^\S*python[\d.]*: can't open file|^pyenv: /,
    /\((?:LoadError|Bundler::GemNotFound)\)$|^Could not locate Gemfile/,
    /^Error: (?:Could not find or load main class|Unable to access jarfile)/,
    /java\.lang\.(?:UnsupportedClassVersionError|ClassNotFoundException)/,
    /^error: (?:rustup could not|could not find `Cargo\.toml`)|^go: (?:go\.mod|cannot find main)/,
  ]
    .map(({ source }) => source)
    .join('|'),
);
/** How a shell, `env` and the dynamic linker end if they cannot find something. */
const [NOT_FOUND_STATUS, NOT_FOUND] = [127 << 8, /not found|No such file/];
const [MOST_LINES, LAST_LINES, MOST_THREADS] = [60, 5, 8];
const WAITS_FOR_CHILD = new Set(['wait4', 'waitid'].map(callNumber));

/** `status`: as `wait4` reports it. `printed`: the last lines of its standard error. */
export function endOf(status: number, printed: readonly string[], stack: readonly string[]): End {
  if (status === 0) return { code: 0 };
  const signal = status % 128;
  const code = signal === 0 ? status >> 8 : 128 + signal;
  const how =
    signal === 0
      ? `exited with code ${code}`
      : `was killed by ${SIGNALS[signal] ?? `signal ${signal}`}`;
  const trace = stackTraceIn(printed.map(withoutProject));
  const lines = trace ?? [...printed.slice(-LAST_LINES), ...stack];
  const cause = trace?.[0] ?? (signal === 0 ? printed.findLast((line) => line.trim()) : undefined);
  const summary = cause === undefined ? how : `${how}: ${cause.slice(0, 300)}`;
  return { code, summary, error: lines.length === 0 ? how : lines.join('\n') };
}

/** The line that says what is not installed, if that is why the program has ended. */
export function missingPartIn(status: number, printed: readonly string[]): string | undefined {
  if (status === 0) return undefined;
  return printed
    .slice(-LAST_LINES)
    .find(
      (line) => NOT_INSTALLED.test(line) || (status === NOT_FOUND_STATUS && NOT_FOUND.test(line)),
    );
}

/** The last crash among the lines. Its first line says what went wrong. */
function stackTraceIn(printed: readonly string[]): string[] | null {
  const start = printed.findLastIndex((line) => CRASH.test(line));
  if (start < 0) return null;
  const [first = '', ...rest] = printed.slice(start);
  const shown = rest.slice(0, MOST_LINES);
  // Python names the error last, and Rust on the second line.
  if (first.startsWith('Traceback'))
    return [rest.find((line) => /^\S/.test(line)) ?? first, first, ...shown];
  if (first.startsWith('thread ') && first.endsWith(':'))
    return [`${first} ${shown[0] ?? ''}`, ...shown.slice(1)];
  return [first, ...shown];
}

/** Call it before a process ends, which may be in the handler of a fatal signal. */
export function noteCaughtCrash(kernel: Kernel, process: Process, status: number): void {
  for (const thread of threadsOf(kernel, process)) {
    const caught = caughtBy(thread);
    if (caught === null) continue;
    const end = endOf(caught.signal, caught.printed, stackOf(thread, caught));
    kernel.caughtCrash = { end, code: endOf(status, [], []).code };
    return;
  }
}

/**
 * The crash behind this end of the first process, which may be a script that has passed on the code
 * of its child. The handlers of some runtimes print a better stack than Schism can read.
 */
export function crashBehind({ code, error = '' }: End, { caughtCrash }: Kernel): End | undefined {
  return caughtCrash?.code === code && !RUNTIME_REPORT.test(error) ? caughtCrash.end : undefined;
}

export function stackOf(thread: Thread, from?: StackTop): string[] {
  const names = functionsOnStack(thread, from);
  return names.length === 0
    ? []
    : [`thread ${thread.id} has on its stack:`, ...names.map((name) => `  ${name}`)];
}

/**
 * Call it when no wait has a deadline. A thread that waits for input or for a signal can still go
 * on. So can a program without input that waits for SIGTERM.
 */
export function isDeadlocked({ threads, processes, options }: Kernel): boolean {
  const isStuck = ({ waitsFor, call }: Thread) =>
    waitsFor === 'futex' || WAITS_FOR_CHILD.has(call[0] as number);
  const awaitsSignal = () =>
    options.isPiped !== true && processes.some(({ actions }) => actions[SIG.TERM]?.handler);
  return threads.every(isStuck) && !awaitsSignal();
}

/** `dump`: what the program has printed on the signal that asks for its stacks. */
export function deadlockOf(
  threads: number,
  stacks: readonly string[][],
  dump: readonly string[],
): End {
  const who = threads === 1 ? 'its only thread waits' : `all of its ${threads} threads wait`;
  const summary = `is deadlocked: ${who} for a lock or for another thread, with no timeout`;
  const lines = dump.length > 1 ? dump.slice(1, MOST_LINES) : stacks.slice(0, MOST_THREADS).flat();
  return { code: 128 + SIG.ABRT, summary, error: ['deadlock', ...lines].join('\n') };
}
