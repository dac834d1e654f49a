/** Describes how a program has ended, with the stack trace that it has printed. */
import type { End } from '../node/index.ts';
import { SIGNALS } from './abi.ts';

/** The first line of a crash in Go, Rust, Python, Java, Ruby, Deno and C++. */
const CRASH =
  /^(?:panic: |fatal error: |SIG[A-Z]+: |thread '.*' (?:\(\d+\) )?(?:panicked|has overflowed)|Traceback \(most|Fatal Python error|Exception in thread |\S+:\d+:in [`'].*\(\w[\w:]*\)$|error: Uncaught|terminate called)/;
const [MOST_LINES, LAST_LINES] = [60, 5];

/** `status`: as `wait4` reports it. `printed`: the last lines of its standard error. */
export function endOf(status: number, printed: readonly string[]): End {
  if (status === 0) return { code: 0 };
  const signal = status % 256;
  const code = signal === 0 ? status >> 8 : 128 + signal;
  const trace = stackTraceIn(printed);
  const how =
    signal === 0 ? `exit code ${code}` : `killed by ${SIGNALS[signal] ?? `signal ${signal}`}`;
  const lines = trace ?? [how, ...printed.slice(-LAST_LINES)];
  return { code, error: lines.join('\n') };
}

/** The last crash among the lines. Its first line says what went wrong. */
export function stackTraceIn(printed: readonly string[]): string[] | null {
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
