/** Examples of faults that hit nothing. */
import { RAFT, run, type Examples } from '../example.ts';

export const ofHits: Examples = {
  'fault-hit-nothing': run({ ...RAFT, faults: [{ at: '500ms', dns: 'n1' }] }),
};
