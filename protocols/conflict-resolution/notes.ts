/** The decisions that conflict resolution tells, and their longer sentences. */
import type { NoteKinds, Plain, WriteNote } from '../../sim/engine/index.ts';
import { valueText } from '../common/index.ts';
import { timestampText } from './hybrid-clock.ts';
import type { ConflictOptions } from './options.ts';
import type { DotStore } from './types/dots.ts';
import { lwwRegister, type LwwState } from './types/lww-register.ts';
import { mvRegister } from './types/mv-register.ts';
import type { ReplicatedType } from './types/type.ts';

export const notes = {
  merge: 'A replica merges concurrent versions.',
  tie: 'A replica chooses between concurrent versions with the same timestamp.',
  overwrite: 'A write replaces the version of another replica in a last-writer-wins register.',
  'write-lost': 'A write loses to the version that its own replica already has.',
  'replace-siblings': 'A write leaves fewer siblings than it found.',
  'drop-tombstone': 'A replica forgets that a key was deleted.',
} satisfies NoteKinds;

type Note = WriteNote<keyof typeof notes>;

/** The states that a merge was given, and its result. Notes read them, and assume no rule. */
interface Merge {
  /** States are opaque, so a note reads them as a client would. */
  readonly type: Pick<ReplicatedType, 'value'>;
  readonly key: string;
  readonly own: Plain;
  readonly arriving: Plain;
  readonly merged: Plain;
}

/** Tells a merge of concurrent versions. */
export function noteConflict(note: Note, options: ConflictOptions, merge: Merge): void {
  const { type, key, own, arriving, merged } = merge;
  const read = (state: Plain) => valueText(type.value(state));
  if (type !== lwwRegister || (merged !== own && merged !== arriving)) {
    note(
      'merge',
      `merges concurrent updates into the ${options.type} ${key}: ` +
        `${read(own)} becomes ${read(merged)}`,
    );
    return;
  }
  const kept = merged as LwwState;
  const lost = (merged === own ? arriving : own) as LwwState;
  if (kept === null || lost === null || kept.node === lost.node) return;
  const choice = `keeps ${kept.node}'s ${key}=${read(kept)} over ${lost.node}'s ${read(lost)}`;
  const isTie = kept.timestamp === lost.timestamp;
  note(isTie ? 'tie' : 'merge', `${choice}: ${timestamps(options, kept, lost)}`);
}

/** Tells what a client's write has done to the versions of a register. */
export function noteWrite(note: Note, options: ConflictOptions, merge: Merge): void {
  const { type, key, own, arriving, merged } = merge;
  if (type === lwwRegister) {
    const old = own as LwwState;
    const written = arriving as LwwState;
    if (old === null || written === null) return;
    const write = `${key}=${valueText(written.value)}`;
    const rival = `${old.node}'s ${valueText(old.value)}: ${timestamps(options, written, old)}`;
    if (merged === own) note('write-lost', `confirms ${write}, but keeps ${rival}`);
    else if (old.node !== written.node) note('overwrite', `writes ${write} over ${rival}`);
  } else if (type === mvRegister || (options.type === 'version-vectors' && Array.isArray(own))) {
    const before = type.value(own);
    const after = type.value(merged);
    if (siblings(merged) >= siblings(own) || siblings(own) < 2) return;
    note(
      'replace-siblings',
      `replaces the siblings ${valueText(before)} of ${key} with ${valueText(after)}`,
    );
  }
}

function siblings(state: Plain): number {
  return Array.isArray(state) ? state.length : Object.keys((state as DotStore).dots).length;
}

function timestamps(
  { clock }: ConflictOptions,
  one: NonNullable<LwwState>,
  other: NonNullable<LwwState>,
): string {
  const first = timestampText(clock, one.timestamp);
  const second = timestampText(clock, other.timestamp);
  // A mutant may stamp by the physical clock alone, so a hybrid timestamp must speak for itself.
  const kind = clock === 'logical' ? 'logical ' : '';
  return first === second
    ? `their timestamps tie at ${first}`
    : `their ${kind}timestamps are ${first} and ${second}`;
}
