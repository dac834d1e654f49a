/** Why a real server has exited, from its status, its last lines and the errors of its disk. */
import { loggedText, STACK_HEADING } from '../checks/crash-key.ts';
import type { End } from '../../machine/index.ts';

export interface LastMoments {
  readonly end: End;
  /** Both streams: Redis reports a failed assertion on standard output. */
  readonly lines: readonly string[];
  /** When the disk last refused a call of this process. */
  readonly diskError: 'never' | 'earlier' | 'just now';
  /** It has not listened yet, so even exit code 0 is a failed start. */
  readonly isEarly?: boolean;
}

export interface Cause {
  /**
   * `fault`: nothing in its code has asked for the end, as with SIGSEGV or a nil pointer. `abort`:
   * a panic or an assertion. `error`: any other failure.
   */
  readonly kind: 'fault' | 'abort' | 'error' | 'success';
  /** The words after its name: `was killed by SIGABRT: …`. */
  readonly text: string;
  /** The stack of the thread that has failed, or else the last lines. */
  readonly details: readonly string[];
  readonly isOnDiskError: boolean;
  /** The function that has failed, if `text` names it. */
  readonly place?: string | undefined;
}

const GO = /^(?:panic|fatal error|SIG[A-Z]+): /;
const RUST = /^thread '.*' (?:\(\d+\) )?(?:panicked|has overflowed)/;
const ASSERTION = /assert.*fail|fail.*assert|fatal assert|invariant fail|is not true$|what\(\):/i;
/** By exit code, the line with which a runtime reports a crash. */
const REPORTS: Readonly<Record<number, RegExp>> = {
  1: /^(?:Exception in thread .* java\.lang\.)?AssertionError\b/,
  2: GO,
  101: RUST,
};
const AT_SIGNAL = new RegExp([GO, RUST, ASSERTION].map(({ source }) => source).join('|'), 'i');
const RUNTIME_FAULT = /^(?:panic: runtime error|fatal error|SIG(?!ABRT))/;
const DISK_ERROR = /no space left|input\/output error|I\/O error|\bENOSPC\b|\bEIO\b/i;

/** As a shell reports them. SIGINT, SIGKILL and SIGTERM are how a server ends itself in order. */
const [SIGABRT, ORDERLY] = [134, [130, 137, 143]];
const isFatalSignal = (code: number): boolean =>
  code > 128 && code < 160 && !ORDERLY.includes(code);

const [LAST_LINES, MOST_LINES, LONGEST_TEXT] = [8, 60, 300];

export function causeOf({ end, lines, diskError, isEarly }: LastMoments): Cause {
  const { code, summary = `exited with code ${code}` } = end;
  const [how = ''] = summary.split(': ');
  const recorded = end.error?.split('\n') ?? [];
  if (recorded[0] === 'deadlock')
    return { kind: 'fault', text: summary, details: recorded, isOnDiskError: false };
  const isSignal = isFatalSignal(code);
  const pattern = isSignal ? AT_SIGNAL : REPORTS[code];
  const at = lines.findLastIndex((line) => pattern?.test(line));
  const last = lines.slice(-LAST_LINES);
  const blamesDisk = (said: readonly string[]): boolean =>
    diskError === 'just now' || (diskError === 'earlier' && DISK_ERROR.test(said.join('\n')));
  const saying = (words = ''): string => (words ? `${how}: ${words.slice(0, LONGEST_TEXT)}` : how);
  if (at < 0 && !isSignal) {
    const [kind, text] =
      code === 0 && !isEarly
        ? (['success', how] as const)
        : (['error', saying(loggedText(last.at(-1) ?? ''))] as const);
    return { kind, text, details: last, isOnDiskError: blamesDisk(last) };
  }
  const printed = at < 0 ? [] : firstThreadOf(lines.slice(at, at + MOST_LINES));
  const [head = '', second = ''] = printed;
  const message = RUST.test(head) && head.endsWith(':') ? `${head} ${second}` : head;
  const stackAt = recorded.findIndex((line) => line.endsWith(STACK_HEADING));
  const stack = stackAt < 0 ? [] : recorded.slice(stackAt);
  const isFault = at < 0 ? code !== SIGABRT : RUNTIME_FAULT.test(head);
  // All nil pointers have one message, so only the function tells two bugs apart.
  const place = isFault || at < 0 ? functionIn(at < 0 ? stack : printed) : undefined;
  // A logger such as zap prints the error beside its message, and panics with the message alone.
  const logged = lines.filter((line) => line.includes(head.replace(GO, ''))).slice(-2);
  return {
    kind: isFault ? 'fault' : 'abort',
    text: saying(message) + (place === undefined ? '' : ` in ${place}`),
    place,
    details: at < 0 && stack.length === 0 ? last : [...printed, ...stack],
    isOnDiskError: !isFault && blamesDisk(at < 0 ? last : [message, ...logged]),
  };
}

/** Go may print all goroutines, and a known bug must not be recognised in a bystander. */
function firstThreadOf(lines: readonly string[]): readonly string[] {
  const starts = lines.flatMap((line, i) => (/^goroutine [1-9]/.test(line) ? i : []));
  return lines.slice(0, starts[1]);
}

const OF_RUNTIME =
  /^(?:runtime\.|internal\/|sync\.|_*(?:panic|abort|raise|gsignal|pthread_kill)\b)/;

function functionIn(stack: readonly string[]): string | undefined {
  return stack
    .map((line) => /^(\S+)\([^()]*\)$|^ {2}(\S+)/.exec(line))
    .flatMap((found) => found?.[1] ?? found?.[2] ?? [])
    .find((name) => !OF_RUNTIME.test(name));
}
