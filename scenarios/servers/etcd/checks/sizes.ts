/** Judges the limit on the size of a write. */
import { encode } from '../codec.ts';
import { callText, type Call, type History } from './history.ts';

/** The limit applies to the entry of the log, which adds at most this much to the request. */
export const ENTRY_OVERHEAD = 24;

/** `error` is null after a success. */
export function checkSize(history: History, call: Call, error: string | null, limit: number): void {
  const isRefused = error?.includes('request is too large') === true;
  const isStored = error === null && call.made !== undefined;
  if (limit === Infinity || !(isRefused || isStored)) return;
  const bytes = encode(call.method, call.request).length;
  if (isRefused ? bytes + ENTRY_OVERHEAD > limit : bytes <= limit) return;
  const outcome = isRefused ? 'is refused as too large' : 'exceeds the size limit';
  history.breach(
    'correct-errors',
    `${call.method} ${outcome}`,
    `${callText(call)} ${outcome}: it has ${bytes} bytes, and the limit is ${limit}`,
  );
}
