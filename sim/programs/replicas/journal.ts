/** What the replicas of one run have done and held, and which edits they may not lose. */
import type { ReplicaCall } from '../node/index.ts';

export interface Entry {
  readonly at: number;
  readonly event: number;
  readonly host: string;
  /** It changes when the replica closes, or its process ends. */
  readonly session: number;
  /** A step of a call, a change of what `read` returns, or a new connection. */
  readonly step: ('begins' | 'returns' | 'throws') | ('gains' | 'repeats' | 'loses') | 'reconnects';
  readonly call?: ReplicaCall;
  /** With `reconnects`: an edit of this replica that is not saved, and that no other has had. */
  readonly element?: string;
  readonly error?: string;
}

export interface Edit {
  readonly type: 'add' | 'remove';
  readonly element: string;
  readonly begins: Entry;
  /** Otherwise it may or may not have taken effect. */
  readonly hasReturned: boolean;
  /** The return of the first `saved` that began after it, in the same session. */
  readonly saved: Entry | null;
}

/** An edit that later entries of the journal still complete. */
type OpenEdit = { -readonly [Field in keyof Edit]: Edit[Field] };

export const isChange = ({ step }: Entry): boolean => ['gains', 'repeats', 'loses'].includes(step);

const isSameSession = (one: Entry, other: Entry): boolean =>
  one.host === other.host && one.session === other.session;

/** In the order in which they began. */
export function editsIn(journal: readonly Entry[]): Edit[] {
  const edits: OpenEdit[] = [];
  /** By host: the edits that its latest `saved` is about. */
  const saving = new Map<string, OpenEdit[]>();
  for (const entry of journal) {
    const { host, step, call, element = '' } = entry;
    const isOwn = ({ begins }: Edit): boolean => isSameSession(begins, entry);
    if (call === 'add' || call === 'remove') {
      if (step === 'begins') {
        edits.push({ type: call, element, begins: entry, hasReturned: false, saved: null });
      } else if (step === 'returns') {
        const openEdit = edits.findLast(isOwn) as OpenEdit;
        openEdit.hasReturned = true;
      }
    } else if (call === 'saved' && step === 'begins') {
      saving.set(
        host,
        edits.filter((one) => isOwn(one) && one.hasReturned),
      );
    } else if (call === 'saved' && step === 'returns') {
      for (const edit of saving.get(host) ?? []) edit.saved ??= entry;
    }
  }
  return edits;
}

/** The first unsaved addition of this replica, of an element that only it has had. */
export function unsentIn(
  journal: readonly Entry[],
  host: string,
  elements: readonly string[],
): Edit | undefined {
  const seenByOthers = new Set(
    journal.flatMap((one) => (one.step === 'gains' && one.host !== host ? [one.element] : [])),
  );
  return editsIn(journal).find(
    ({ type, element, begins, saved }) =>
      type === 'add' &&
      begins.host === host &&
      saved === null &&
      !seenByOthers.has(element) &&
      elements.includes(element),
  );
}
