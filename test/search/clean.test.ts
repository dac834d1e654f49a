/** No false alarms: the default search finds nothing in protocols that follow their papers. */
import { expect } from 'vitest';
import { searchOf } from '../../sim/pipeline/index.ts';
import { explore } from '../../sim/search/index.ts';
import { amount } from '../helpers/amount.ts';
import { cleanProtocol, protocols } from '../helpers/clean-protocols.ts';
import { slow } from '../helpers/slow.ts';

/** `npm run soak -- clean` does many more, with many options. */
const RUNS = amount(30, 200);

/** test/property/consensus.test.ts runs the same strategies on these. */
const MAIN = new Set(['raft', 'multi-paxos', 'pbft']);

for (const protocol of protocols.filter((name) => !MAIN.has(name))) {
  slow(`a search finds nothing wrong with clean ${protocol}`, () => {
    const { found, runs } = explore(searchOf(cleanProtocol(protocol), { seed: 'clean' }), {
      runs: RUNS,
    });
    expect(found).toBeNull();
    expect(runs).toBe(RUNS);
  });
}
