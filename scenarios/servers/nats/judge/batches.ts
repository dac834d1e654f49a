/** Judges a batched get as the single gets that it stands for. */
import type { Findings } from './findings.ts';
import { matches, type History, type Moment } from './history.ts';
import { got } from './reads.ts';
import type { Message } from './writes.ts';

export type BatchQuery =
  | { readonly multi_last: readonly [string] }
  | { readonly seq: number; readonly next_by_subj: string; readonly batch: number };

export function* gotBatch(
  history: History,
  query: BatchQuery,
  found: readonly Message[],
  read: Moment,
): Findings {
  if ('multi_last' in query) return yield* gotLastOfEach(history, query.multi_last[0], found, read);
  const { next_by_subj, batch } = query;
  let { seq } = query;
  for (const one of found) {
    yield* got(history, { seq, next_by_subj }, one, read);
    seq = one.seq + 1;
  }
  if (found.length < batch) yield* got(history, { seq, next_by_subj }, null, read);
  if (found.length > batch)
    yield [
      'get-filter',
      `${read.id} returns ${found.length} messages in a batch of ${batch}`,
      'batch',
    ];
}

function* gotLastOfEach(
  history: History,
  filter: string,
  found: readonly Message[],
  read: Moment,
): Findings {
  const subjects = new Set([...history.stored.values(), ...found].map(({ subject }) => subject));
  for (const subject of subjects) {
    const own = found.filter((one) => one.subject === subject);
    const isWanted = matches(filter, subject);
    if (own.length > Number(isWanted))
      yield ['get-filter', `${read.id} returns too many messages on ${subject}`, 'multi_last'];
    else if (isWanted) yield* got(history, { last_by_subj: subject }, own[0] ?? null, read);
  }
}
