/** Ids and limits as the commands of streams write them. */
import { integer, positive, syntaxError } from '../arguments.ts';
import { Refusal, type Reply } from '../reply.ts';
import {
  firstId,
  following,
  formatId,
  lastId,
  maxSeq,
  parseId,
  preceding,
  type Id,
  type Stream,
  type StreamEntry,
} from './stream.ts';

const invalidId = 'ERR Invalid stream ID specified as stream command argument';

/** An id; a missing number behind the time is the given one. */
export function idFrom(text: string, missingSeq = 0n): Id {
  const id = parseId(text, missingSeq);
  if (id === undefined) throw new Refusal(invalidId);
  return id;
}

/** `-`, `+`, `5`, `(5-1`: a bound of a range, which belongs to it. */
export function bound(text: string, isEnd: boolean): Id {
  if (text === '-') return firstId;
  if (text === '+') return lastId;
  const isOpen = text.startsWith('(');
  const id = idFrom(isOpen ? text.slice(1) : text, isEnd ? maxSeq : 0n);
  if (!isOpen) return id;
  return isEnd ? preceding(id) : following(id);
}

export const shown = ({ id, fields }: StreamEntry): Reply => [formatId(id), fields];

/** How much of a stream is to stay. */
export interface Limit {
  readonly by: 'MAXLEN' | 'MINID';
  readonly threshold: string;
  /** Only whole blocks go, which is quicker: some more entries stay. */
  readonly isRough: boolean;
  /** At most so many entries go at once; 0 says that it does not matter. */
  readonly most: number;
}

/** `MAXLEN ~ 1000 LIMIT 10`, and how many words that was. */
export function limitFrom(words: readonly string[]): { limit: Limit; count: number } | undefined {
  const by = (words[0] ?? '').toUpperCase();
  if (by !== 'MAXLEN' && by !== 'MINID') return undefined;
  const sign = words[1] === '~' || words[1] === '=' ? words[1] : undefined;
  let count = sign === undefined ? 2 : 3;
  const threshold = words[count - 1];
  if (threshold === undefined) throw syntaxError();
  if (by === 'MAXLEN') positive(threshold, 'ERR The MAXLEN argument must be >= 0.');
  else idFrom(threshold);
  let most = 0;
  if ((words[count] ?? '').toUpperCase() === 'LIMIT') {
    if (sign !== '~') {
      throw new Refusal('ERR syntax error, LIMIT cannot be used without the special ~ option');
    }
    most = positive(words[count + 1] ?? '', 'ERR The LIMIT argument must be >= 0.');
    count += 2;
  }
  return { limit: { by, threshold, isRough: sign === '~', most }, count };
}

/** The entries of one block of a real server's memory. */
const blockSize = 100;

/** Forgets the entries beyond the limit, and says how many. */
export function trim(stream: Stream, { by, threshold, isRough, most }: Limit): number {
  const excess =
    by === 'MAXLEN'
      ? stream.entries.length - integer(threshold)
      : stream.position(idFrom(threshold));
  if (!isRough) return stream.forget(excess);
  const allowed = most === 0 ? excess : Math.min(most, excess);
  // The last block goes too, however few entries it has.
  if (allowed >= stream.entries.length) return stream.forget(allowed);
  return stream.forget(allowed - (allowed % blockSize));
}
