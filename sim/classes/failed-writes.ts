/** A node may stop because a write has failed. This file decides whether that is why it stopped. */
import { isObject, ModuleError, NotSimulatedError, type WriteStop } from '../engine/index.ts';
import { isSlip } from './errors.ts';
import { WRITE_ERROR } from './host.ts';
import type { LiveNode } from './live-node.ts';

const LONGEST_KEY = 160;
/** An error may refer to a whole node. */
const MOST_CAUSES = 50;

/** Null if no failed write can excuse the failure. */
export function stopAfterWrite({ ports, process }: LiveNode, failure: Error): WriteStop | null {
  if (!ports.hasFailedWrite) return null;
  if (failure instanceof ModuleError || failure instanceof NotSimulatedError) return null;
  // `assert.ifError` throws an AssertionError that holds the write's error.
  const namesCause = carriesWriteError(process.thrown);
  if (!namesCause && isCertainBug(failure)) return null;
  const { message: text } = failure;
  const [line = ''] = text.split('\n', 1);
  const key = line.replaceAll(/\d+|\p{Cc}/gu, '#').slice(0, LONGEST_KEY);
  // A node that stops in the tick of the write's error need not name that cause.
  const isExplained = ports.hasJustFailed || namesCause;
  return { isAfterFailedWrite: true, text, key, isExplained };
}

function isCertainBug({ message }: Error): boolean {
  return isSlip(message) || message.startsWith('AssertionError');
}

/** Whether it is that error, quotes its code, or has it in a field such as `cause` or `errors`. */
function carriesWriteError(thrown: unknown): boolean {
  const parts = new Set([thrown]);
  for (const part of parts) {
    if (typeof part === 'string' && part.split(/\W/).includes(WRITE_ERROR)) return true;
    if (!isObject(part) || parts.size > MOST_CAUSES) continue;
    // A getter would run the user's code outside its process.
    for (const { value } of Object.values(Object.getOwnPropertyDescriptors(part))) parts.add(value);
  }
  return false;
}
