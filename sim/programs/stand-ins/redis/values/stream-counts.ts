/** Computes a consumer group's `entries-read` and `lag`. Deletions can make them unknown. */
import { compareIds, firstId, type Group, type Id, type Stream } from './stream.ts';

/** Whether entries may be missing from this id on. */
const hasGaps = ({ entries, maxDeletedId }: Stream, from: Id): boolean =>
  entries.length > 0 &&
  compareIds(maxDeletedId, firstId) > 0 &&
  compareIds(entries[0]?.id ?? firstId, maxDeletedId) <= 0 &&
  compareIds(from, maxDeletedId) <= 0;

/** The number of entries ever added up to this id, or undefined if it cannot be known. */
function countUpTo(stream: Stream, id: Id): number | undefined {
  const { entries, entriesAdded, lastId, maxDeletedId } = stream;
  if (entriesAdded === 0) return 0;
  const toLast = compareIds(id, lastId);
  if (toLast > 0) return undefined;
  const first = entries[0]?.id;
  if (toLast === 0 || first === undefined) return entriesAdded;
  const toFirst = compareIds(id, first);
  if (toFirst > 0 || compareIds(maxDeletedId, first) >= 0) return undefined;
  return entriesAdded - entries.length + (toFirst === 0 ? 1 : 0);
}

/** Advances the group to its next entry, which has this id. */
export function advance(stream: Stream, group: Group, id: Id): void {
  group.entriesRead =
    group.entriesRead !== undefined && !hasGaps(stream, id)
      ? group.entriesRead + 1
      : countUpTo(stream, id);
  group.lastId = id;
}

/** The number of entries that the group has not read yet. */
export function lagOf(stream: Stream, { entriesRead, lastId }: Group): number | null {
  if (stream.entriesAdded === 0) return 0;
  const count = hasGaps(stream, lastId) ? undefined : entriesRead;
  const passed = count ?? countUpTo(stream, lastId);
  return passed === undefined ? null : stream.entriesAdded - passed;
}
