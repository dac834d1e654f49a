/** The key of a crash: its error and its function, without values, line numbers or other output. */
import { aside, narrowedKey, NO_CATCH, NO_LISTENER } from '../../../engine/index.ts';
import { showsDefect, withoutValues } from '../../../engine/index.ts';
import type { Finding } from '../../../engine/index.ts';
import type { End, Outputs, Process, Uncaught } from '../../machine/index.ts';
import { hasReport } from '../reports/scan.ts';
import { uncaughtAssertionText } from './assertions.ts';

const LONGEST_LINE = 1000;
const LAST_PRINTS = 30;
/** The exit codes of SIGBUS, SIGFPE and SIGSEGV. */
const FAULTS = [135, 136, 139];

export const STACK_HEADING = 'has on its stack:';

/** The line with which a runtime names an error. Java prints the root cause last. */
const ERROR = new RegExp(
  [
    /(?:Caused by|panic|fatal error): /,
    /thread '.*' (?:\(\d+\) )?(?:panicked|has overflowed)/,
    /Exception in thread "/,
    /[\w.$]*(?:Error|Exception)(?: \[\w+\])?(?::|$)/,
    /\S+:\d+:in [`'].*\([A-Z][\w:]*\)$/,
  ]
    .map(({ source }) => `^${source}`)
    .join('|'),
);
const LOGGED_ERROR = /\b(?:error|err|fatal|ftl|crit|critical|panic|assert|assertion|failed)\b/i;
/** The thread depends on the run, and the line on the version of the code. */
const CIRCUMSTANCE =
  /^(?:Caused by: |Exception in thread "[^"]*" |thread '[^']*' (?:\(\d+\) )?|\S+:\d+:in )/;

const PYTHON_FRAME = /^ +File "(?<file>.*)", line \d+, in (?<name>\S+)/;
/** JavaScript with and without a name, Java, Go, Rust, and the stack that Schism reads itself. */
const FRAMES = [
  /^\s+at (?:async |new )?(?<name>\S+) (?:\[as \S+\] )?\((?<file>.*)\)/,
  /^\s+at (?:async )?(?<file>[^()]+):\d+:\d+$/,
  /^\s+at (?<name>[^\s(]+)\(/,
  /^(?<name>\S+\.\S+)\([^()]*\)$/,
  /panicked at (?<file>\S+?):\d+/,
  /^ {2}(?<name>[A-Za-z_]\S*)$/,
];
/** These report the errors of others. */
const RUNTIME_NAME = /^(?:(?:runtime|sync|log|java|jdk)\.|internal\/|go\.uber\.org\/zap)/;
const ABORTING_NAME = /^_*(?:panic|abort|raise|gsignal|pthread_kill|assert_fail)\b/;
const RUNTIME_FILE =
  /^(?:node:|schism:|<|index \d)|\/lib\/python[\d.]+\/(?!(?:site|dist)-packages)/;

/** `printed`: the stack, or the last output. `fallback` says how the process has ended. */
export function crashKey(printed: readonly string[], fallback: string): string {
  const lines = printed.filter((line) => line.length <= LONGEST_LINE);
  const named = lines.findLastIndex((line) => ERROR.test(line));
  const at = named < 0 ? lines.findLastIndex(isLoggedError) : named;
  // Rust prints its message on the next line.
  const isSplit = /^thread .*:$/.test(lines[at] ?? '');
  const line = isSplit ? lines.slice(at, at + 2).join(' ') : lines[at];
  const error = line === undefined ? fallback : loggedText(line).replace(CIRCUMSTANCE, '');
  // Python prints the innermost call last, and the error after it.
  const place =
    functionIn(lines.toReversed(), [PYTHON_FRAME]) ??
    functionIn(lines.slice(Math.max(0, at)), FRAMES);
  return withoutValues(error) + (place === undefined ? '' : ` in ${place}`);
}

function isLoggedError(line: string): boolean {
  return LOGGED_ERROR.test(line) && !FRAMES.some((frame) => frame.test(line));
}

/** Of a line of JSON, only the message and the error. */
export function loggedText(line: string): string {
  const fields = [...line.matchAll(/"(?:msg|error)":"((?:[^"\\]|\\.)*)"/g)];
  return fields.length === 0 ? line : fields.map(([, value]) => value).join(': ');
}

/** The first function that is not the runtime's. One without a name is known by its file. */
function functionIn(lines: readonly string[], frames: readonly RegExp[]): string | undefined {
  for (const line of lines) {
    const frame = frames.map((pattern) => pattern.exec(line)?.groups).find(Boolean);
    const { name = '', file = '' } = frame ?? {};
    if (frame === undefined || RUNTIME_FILE.test(file)) continue;
    if (RUNTIME_NAME.test(name) || ABORTING_NAME.test(name)) continue;
    // Compilers number closures, and the numbers move with the code.
    if (name !== '' && !name.endsWith('<anonymous>'))
      return name.replaceAll(/(?<=\.func|\$)[\d.]*\d/g, '');
    return file.replace(/^.*[/\\]/, '').replace(/(?::\d+)+$/, '');
  }
  return undefined;
}

type Printed = Required<Pick<Finding, 'key' | 'stack'>>;
type Identity = Printed & Pick<Finding, 'aliases' | 'lacksHandler'>;

/**
 * What identifies the failed end of a process of this program. `tick` is its last one. With `life`,
 * which may cost a replay, the key names what lacks a handler.
 */
export function crashIdentity(program: string, end: End, tick?: Outputs, life?: Process): Identity {
  const fatal = tick?.uncaught?.find((one) => !one.isSurvived && one.stack === end.error);
  if (fatal !== undefined) return uncaughtIdentity(program, fatal, life);
  const crash = tick?.crash ?? end;
  const { key, stack } = identityAsPrinted(program, withoutLog(crash), tick);
  // Up to version 0.7.0, the key came from the handler, or from an error that was logged before.
  const former = identityAsPrinted(program, end, tick);
  if (key === former.key) return former;
  return { key, aliases: [{ key: former.key }], stack };
}

/** What identifies an uncaught error of the last tick of `life`. */
export function uncaughtIdentity(program: string, uncaught: Uncaught, life?: Process): Identity {
  const { stack, origin, assertion, differences } = uncaught;
  const printed =
    assertion === null
      ? identityAsPrinted(program, { code: 1, error: stack }).key
      : `${program}: ${assertion}`;
  const key =
    (life && handlerKey(program, uncaught, life, printed)) ?? narrowedKey(printed, differences);
  // No handler is the fix for a defect, such as a failed assertion or a `TypeError`.
  const lacksHandler = origin !== 'throw' && !showsDefect(stack.split('\n', 1)[0]);
  return { key, stack, aliases: [{ key: printed }], ...(lacksHandler && { lacksHandler }) };
}

/**
 * The key that names what lacks a handler. Null if `printed`, the error and its function, suffices.
 *
 * 1. An `error` event is known by its emitter. Its text only says which fault has set it off.
 * 2. A defect, such as a `TypeError`, is known by its error, whichever code has called it.
 * 3. A rejection with an error of the user's code is known by both that error and the code that
 *    lacks the `catch`, because one `await` may pass on the errors of many bugs.
 * 4. Any other rejection is known by that code alone, for the same reason as an event.
 */
function handlerKey(
  program: string,
  uncaught: Uncaught,
  life: Process,
  printed: string,
): string | null {
  const { origin, stack } = uncaught;
  const index = life.lastTick.uncaught?.indexOf(uncaught) ?? -1;
  if (origin === 'event') {
    const emitter = aside(() => life.emittersOfUncaught?.()[index]) ?? null;
    return emitter && `${program}: ${NO_LISTENER} ${emitter}`;
  }
  if (showsDefect(stack.split('\n', 1)[0]) || uncaught.assertion !== null) return null;
  const isOwnError = isMadeByUser(stack);
  // A package's error that ends a top-level `await` counts as thrown.
  if (origin !== 'rejection' && isOwnError) return null;
  const place = aside(() => life.awaitersOfUncaught?.()[index]) ?? null;
  if (place === null) return null;
  const text = `${NO_CATCH} ${place}`;
  return isOwnError ? narrowedKey(printed, [text]) : `${program}: ${text}`;
}

/** Whether the innermost call of a stack, apart from the runtime's, is in no package. */
export function isMadeByUser(stack: string): boolean {
  const calls = [...stack.matchAll(/^ +at (?!async )(?:.* \()?(.+):\d+:\d+\)?$/gm)];
  const file = calls.map(([, name = '']) => name).find((name) => !RUNTIME_FILE.test(name));
  return file !== undefined && !file.includes('node_modules/');
}

/** An error that was logged before a memory fault is not its cause, unless a runtime reports it. */
function withoutLog(end: End): End {
  const { code, summary = '', error = '' } = end;
  if (!FAULTS.includes(code) || !/^was killed by \w+$/.test(summary)) return end;
  const lines = error.split('\n');
  const stackAt = lines.findIndex((line) => line.endsWith(STACK_HEADING));
  return stackAt < 0 ? end : { ...end, error: lines.slice(stackAt).join('\n') };
}

function identityAsPrinted(program: string, end: End, tick?: Outputs): Printed {
  // A program that calls `process.exit` has usually just logged why.
  const printed =
    tick?.said.slice(-LAST_PRINTS).filter((text) => text !== '' && !hasReport(text)) ?? [];
  const reason = printed.findLast((text) => tick?.stderr.includes(text));
  const stack = end.error ?? printed.join('\n');
  const fallback =
    end.summary ?? end.error ?? `exited with code ${end.code}${reason ? `: ${reason}` : ''}`;
  const key = assertionKey(end) ?? crashKey(stack.split('\n'), fallback);
  return { key: `${program}: ${key}`, stack };
}

/** The message of an assertion that has none of its own is the same for all of them. */
function assertionKey({ error = '' }: End): string | undefined {
  // Without its source, as on the real `node`, only the line tells it from the others.
  const place = /^at .+?:\d+/.exec(uncaughtAssertionText(error) ?? '')?.[0];
  return place && `the assertion ${place}`;
}
