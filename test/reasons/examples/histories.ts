/** Histories that are valid, but leave a doubt. */
import type { Example, Examples } from '../example.ts';
import { operating } from './programs.ts';

/** A counter that reads 1, and is then read by this call. */
export function readAgain(call: string): Example {
  const read = "'read', 'x', async () =>";
  return operating(["'add', 'x', 1, async () => {}", `${read} 1`, `${read} ${call}`]);
}

export const ofHistories: Examples = {
  'history-read-without-value': readAgain('undefined'),
};
