/** Checks the invariants of Raft under random schedules. */
import * as fc from 'fast-check';
import { schedules, subject } from 'schism/property';

const raft = subject({ protocol: 'raft', cluster_config: { nodes: 3 }, duration: '1s' });
const safe = fc.property(schedules(raft), (run) => run.holds());
await fc.assert(safe, { seed: 1, numRuns: 20 });
