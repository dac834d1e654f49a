/** Decides whose fault an error is: that of the user's function, or of the class under test. */
import { ModuleError, NotSimulatedError } from '../engine/index.ts';
import type { CallSource } from '../engine/index.ts';
import type { ClassCode } from './code.ts';
import { exportLineIn, isInDefaultExport } from './outline.ts';

export const CREATE = 'the default export';

/** Ends the message of a timeout that has ended its node. The caller may have passed it on. */
export const UNHANDLED_TIMEOUT = ', and this error was not caught, or was thrown again';

const FRAME = /^ +at (?:(.*) \()?(.+?):(\d+):\d+\)?$/m;
const SLIP = /^(?:TypeError|ReferenceError|SyntaxError)\b/;
const OVERFLOW = 'RangeError: Maximum call stack size exceeded';
const FRAMES_PER_FILE = 2;
const MOST_FRAMES = 5;

/** A mistake in the user's function. Without a stack in `text`, it names the line of `what`. */
export function mistake(code: ClassCode, what: string, text: string): ModuleError {
  const place = FRAME.test(text) ? '' : `\n    at ${placeOf(code, what)}`;
  return withoutFrames(new ModuleError(code.name, what, text + place));
}

/** `node.ts:12` */
function placeOf({ file, text }: ClassCode, what: string): string {
  const lines = text.split('\n');
  const member = new RegExp(`(?<![.\\w])${what}\\s*[:(=]`);
  const own = lines.findLastIndex((line) => member.test(line));
  return `${file}:${Math.max(0, own < 0 ? exportLineIn(lines) : own) + 1}`;
}

/** Whether it is an error of the language, which no library throws to refuse a command. */
export function isSlip(stack: string): boolean {
  return SLIP.test(stack);
}

/** Whether an error of `submit` is a bug, and not a way to refuse the command. */
export function isBugInSubmit(stack: string): boolean {
  return stack.startsWith(OVERFLOW) || isSlip(stack) || stack.startsWith('AssertionError');
}

/** For an error that would end the process. The engine makes a violation of a plain `Error`. */
export function uncaught(code: ClassCode, stack: string): Error {
  const [, name, file, line] = FRAME.exec(stack) ?? [];
  // An assertion is a check, also in the user's function.
  const isReceive = name === 'receive' && !stack.startsWith('Assertion');
  const isInFunction = file === code.file && isInDefaultExport(code.text, Number(line));
  const isOwn = isInFunction && (isSlip(stack) || isReceive);
  if (isOwn) return mistake(code, name === 'receive' || name === 'submit' ? name : CREATE, stack);
  return withoutFrames(new Error(stack.replace(/^Error: /, '')));
}

/** The frames of the user's code that are on the stack now. */
export function currentFrames(): string {
  return (new Error('here').stack ?? '').replace(/^.*/, '');
}

/**
 * The innermost frames of each file on the stack. The first file may be only a wrapper of the
 * storage, and the first frame of a file only a helper, such as `save`.
 */
export function callersNow(code: ClassCode): CallSource['frames'] {
  const frames = currentFrames()
    .split('\n')
    .flatMap((text) => {
      const [, , file, line] = FRAME.exec(text) ?? [];
      return file === undefined ? [] : [{ file, line: Number(line) }];
    });
  const ofClass = frames.filter(({ file }) => file !== code.file);
  const all = ofClass.length > 0 ? ofClass : frames;
  return all
    .filter(
      (frame) => all.filter(({ file }) => file === frame.file).indexOf(frame) < FRAMES_PER_FILE,
    )
    .slice(0, MOST_FRAMES);
}

export function needsProgram(what: string, frames: string): NotSimulatedError {
  return new NotSimulatedError(
    `the code uses ${what}, but a class has no sockets or files: give it host.send and ` +
      `host.disk instead, or test it as a program (docs/programs.md)${frames}`,
  );
}

/** The message has the user's frames, and those of Schism would only mislead. */
function withoutFrames<Kind extends Error>(error: Kind): Kind {
  error.stack = `${error.name}: ${error.message.replaceAll('\n    at ', '\n    in ')}`;
  return error;
}
