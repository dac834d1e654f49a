/** The stack of an error that a property throws. Its reader needs only the test's own frames. */
import { framesIn, inSource, isInOurs } from '../../support/package/index.ts';

/** Enough for the frames of Schism and of fast-check, and then those of the test. */
const MOST_FRAMES = 30;
export const OF_FAST_CHECK = /[\\/](?:node_modules[\\/]fast-check[\\/]|fast-check\.mjs$)/;
/** A frame without a file of a user: in Node, or in a function such as `Array.forEach`. */
const OF_NODE = /^ +at (?:.* \()?(?:node:|<anonymous>|index \d+)/;

/** Makes the error, and drops the frames of Schism, of fast-check and of Node. */
export function withTestFrames<Thrown extends Error>(create: () => Thrown): Thrown {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = MOST_FRAMES;
  const error = create();
  Error.stackTraceLimit = stackTraceLimit;
  const { stack = '', message } = error;
  // The message may quote the frames of an exception in the code under test.
  const end = stack.indexOf(message) + message.length;
  const lines = stack.slice(end).split('\n');
  error.stack = stack.slice(0, end) + lines.filter(isOfTest).join('\n');
  return error;
}

function isOfTest(line: string): boolean {
  const [frame] = framesIn(line).map(inSource);
  if (frame === undefined) return !OF_NODE.test(line);
  return !isInOurs(frame, ['sim/', 'bundle.cjs', '.cache/']) && !OF_FAST_CHECK.test(frame.file);
}
