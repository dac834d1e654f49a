/** A note replaces the words for the change that it explains. */
import type { NodeNote } from '../notes.ts';
import type { Effect } from './step.ts';

/** By the kind of a built-in note: the subjects of the changes that it says itself. */
const SUBJECTS = new Map<string, readonly string[]>([
  ['truncate', ['dropped entries']],
  ['rollback', ['dropped entries']],
  ['enter-joint', ['voters']],
  ['reconfigure', ['voters', 'its acceptors']],
  ['install-snapshot', ['its snapshot']],
  ['no-quorum', ['role']],
  ['leader-removed', ['role']],
  ['leader-stuck', ['role']],
  ['preempted', ['role']],
  ['adopt', ['slot']],
  ['fill-gap', ['slot']],
  ['view-timeout', ['its view']],
  ['new-view-timeout', ['its view']],
  ['join-view-change', ['its view']],
  ['tentative', ['its tentative state']],
  ['state-transfer', ['its checkpoint']],
]);

export function restates({ kind }: NodeNote, subject: string): boolean {
  return SUBJECTS.get(kind)?.includes(subject.replace(/ \d+$/, '')) === true;
}

/** Each note replaces one change, so a slot for a new request stays beside adopted ones. */
export function withoutRestated(effect: Effect, notes: readonly NodeNote[]): Effect {
  const { who, changes, subjects = [] } = effect;
  const unused = notes.filter(({ node }) => node === who);
  const left = changes.filter((_, i) => {
    const place = unused.findIndex((note) => restates(note, subjects[i] ?? ''));
    if (place >= 0) unused.splice(place, 1);
    return place < 0;
  });
  return { who, changes: left };
}
