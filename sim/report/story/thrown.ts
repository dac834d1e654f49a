/** Where the code of a node has thrown: a protocol, a class or a program. */
import { isAbsolute } from 'node:path';
import { handlersDoNotThrow, ModuleError, type World } from '../../engine/index.ts';
import { relativePath } from '../../support/io/index.ts';
import {
  framesIn,
  frameText,
  inSource,
  isInOurs,
  type Frame,
} from '../../support/package/index.ts';

/** From here on, frames have only started the run. A frame of an unmapped bundle may be one. */
const CALLERS_OF_HANDLERS = ['sim/engine/nodes/dispatch.', 'bundle.cjs'];

/** `thrown at want (lock.ts:52:7)` if the run has failed by an exception with a known place. */
export function thrownText({ violation, thrown }: World): string | null {
  if (violation?.invariant !== handlersDoNotThrow.id) return null;
  const frames = framesOfHandler(thrown);
  const [innermost] = frames;
  if (innermost === undefined) return null;
  const own = frames.find(isUsers) ?? innermost;
  const caller = own === innermost ? '' : `, called from ${shown(own)}`;
  return `thrown at ${shown(innermost)}${caller}`;
}

/** `worker.ts:12`: the innermost line of the user's own code in the stack of a program. */
export function ownLineIn(stack: string): string | undefined {
  const own = framesIn(stack).find(isUsers);
  return own && `${own.file}:${own.line}`;
}

function framesOfHandler(thrown: unknown): Frame[] {
  // An error of Jest's realm is no `Error` here.
  const error = Object(thrown) as Partial<Error>;
  // Schism wraps an error of `start`, and the error of a class has its frames in the message.
  const cause = error instanceof ModuleError ? (Object(error.cause) as Partial<Error>) : {};
  const stacks = [cause.stack, error.stack, error.message].filter((one) => typeof one === 'string');
  const written = stacks.map(framesIn).find(({ length }) => length > 0) ?? [];
  const frames = written.map(inSource);
  const end = frames.findIndex((frame) => isInOurs(frame, CALLERS_OF_HANDLERS));
  return frames.slice(0, end < 0 ? undefined : end).filter((frame) => !isInOurs(frame, ['sim/']));
}

function isUsers(frame: Frame): boolean {
  return !/node_modules[\\/]/.test(frame.file) && !isInOurs(frame, ['protocols/']);
}

/** A trace stores its story, and may be read on another machine. */
function shown(frame: Frame): string {
  const { file } = frame;
  return frameText({ ...frame, file: isAbsolute(file) ? relativePath('.', file) : file });
}
