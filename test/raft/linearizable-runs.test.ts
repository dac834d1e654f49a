/** With correct Raft, the checker finds every history under random faults linearizable. */
import { describe, expect } from 'vitest';
import { soakHistories } from '../soak/histories.ts';
import { slow } from '../helpers/slow.ts';

/** Every kind of operation with every kind of read, twice. The soak runs more. */
const RUNS = 32;

describe('histories of clean Raft under random faults', () => {
  slow(`are linearizable, in ${RUNS} runs of four kinds of operations and four of reads`, () => {
    const { runs, operations, judged } = soakHistories(RUNS);
    expect(runs).toBe(RUNS);
    // A checker that was never asked cannot fail.
    expect(judged).toBe(RUNS);
    expect(operations).toBeGreaterThan(10 * RUNS);
  });
});
