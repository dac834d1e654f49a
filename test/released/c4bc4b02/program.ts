/** What a program written for release c4bc4b02 adds to that of 47b30db5, which it could use too. */
import type { SharedOptions } from 'schism';
import type { Invariant } from 'schism/engine';
import type { ProtocolEntry } from 'schism/scenario';
import { program as earlier } from '../47b30db5/program.ts';

export const shared = { faults: ['kill'], strict: '0.12.0' } satisfies SharedOptions;

export const numbered: Pick<Invariant, 'id' | 'sharedId'> = { id: 'mine/a-2', sharedId: 'mine/a' };

export const weaker: Pick<ProtocolEntry, 'weakenedBy' | 'waives'> = {
  weakenedBy: ['reads'],
  waives: ({ reads }) => (reads === 'local' ? ['mine/a'] : []),
};

export function program(): Promise<object> {
  return earlier();
}
