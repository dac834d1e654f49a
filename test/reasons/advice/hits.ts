/** The advice about faults that hit nothing. */
import { RAFT, run, search } from '../example.ts';
import { fitting, gone, type Advice } from './row.ts';

const BRIEF_LOSS = { at: '1ms', for: '1ms', loss: 0.5 };
const BRIEF_PAUSE = { at: '1us', for: '1us', pause: 'n1' };

export const ofHits: Advice = {
  'fault-hit-nothing': [
    fitting('with a kind that cannot hit', search(3, { ...RAFT, faults: ['break', 'crash'] }), {
      says: ['use `loss`'],
      omits: ['more runs', 'another time'],
    }),
    gone('with the kind that serves', search(6, { ...RAFT, faults: ['loss', 'crash'] })),
    fitting('with a kind that the model leaves out', run({ ...RAFT, faults: ['dns', 'crash'] }), {
      says: ['dns', 'use `partition`'],
    }),
    fitting('with an entry that ends too soon', run({ ...RAFT, faults: [BRIEF_LOSS] }), {
      says: ['another time'],
      omits: ['more runs'],
    }),
    fitting('with a kind that no other replaces', run({ ...RAFT, faults: [BRIEF_PAUSE] }), {
      omits: ['use {advice}', 'use `'],
    }),
    gone('with a longer entry', run({ ...RAFT, faults: [{ ...BRIEF_LOSS, for: '600ms' }] })),
  ],
};
