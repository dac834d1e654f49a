/** Parses the ids and trimming limits of stream commands. */
import { integer, positive, syntaxError } from '../arguments.ts';
import { ReplyError, type Reply } from '../reply.ts';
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

/** Parses an id. `missingSeq` is the default for its sequence number. */
export function idFrom(text: string, missingSeq = 0n): Id {
  const id = parseId(text, missingSeq);
  if (id === undefined) throw new ReplyError(invalidId);
  return id;
}

/** Parses `-`, `+`, `5` or `(5-1` into an inclusive bound. */
export function bound(text: string, isEnd: boolean): Id {
  if (text === '-') return firstId;
  if (text === '+') return lastId;
  const isOpen = text.startsWith('(');
  const id = idFrom(isOpen ? text.slice(1) : text, isEnd ? maxSeq : 0n);
  if (!isOpen) return id;
  return isEnd ? preceding(id) : following(id);
}

export const shown = ({ id, fields }: StreamEntry): Reply => [formatId(id), fields];

/** How far to trim a stream. */
export interface Limit {
  readonly by: 'MAXLEN' | 'MINID';
  readonly threshold: string;
  /** With `~`, only whole blocks are removed, so some extra entries may remain. */
  readonly isApproximate: boolean;
  /** The maximum number of entries to remove, or 0 for no maximum. */
  readonly most: number;
}

/** Parses `MAXLEN ~ 1000 LIMIT 10`. `count` is the number of arguments consumed. */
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
      throw new ReplyError('ERR syntax error, LIMIT cannot be used without the special ~ option');
    }
    most = positive(words[count + 1] ?? '', 'ERR The LIMIT argument must be >= 0.');
    count += 2;
  }
  return { limit: { by, threshold, isApproximate: sign === '~', most }, count };
}

/** The number of entries in one block of a real server (`stream-node-max-entries`). */
const blockSize = 100;

/** Removes the entries beyond the limit, and returns their number. */
export function trim(stream: Stream, { by, threshold, isApproximate, most }: Limit): number {
  const excess =
    by === 'MAXLEN'
      ? stream.entries.length - integer(threshold)
      : stream.position(idFrom(threshold));
  if (!isApproximate) return stream.forget(excess);
  const allowed = most === 0 ? excess : Math.min(most, excess);
  // The last block is removed too, even if it is not full.
  if (allowed >= stream.entries.length) return stream.forget(allowed);
  return stream.forget(allowed - (allowed % blockSize));
}
