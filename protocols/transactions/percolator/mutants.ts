/** The mutants of Percolator: one deliberate, documented bug each. */
import { withMutants, type RuleMutant } from '../../common/index.ts';
import { percolator, type Percolator } from './index.ts';
import { paperRules, type PercolatorRules } from './rules.ts';

const SNAPSHOT = 'history/strong-snapshot-isolation';

export const percolatorMutants: readonly RuleMutant<PercolatorRules>[] = [
  {
    id: 'lost-update-rmw',
    description:
      'Two transactions read and then write the same key, and the second does not detect the ' +
      'conflict.',
    violates: ['percolator/no-lost-update', SNAPSHOT],
    needs: ['clients'],
    minNodes: 1,
    sources: ['Berenson et al. 1995, P4', 'Peng and Dabek 2010, §2.2, Prewrite'],
    rules: { isOutdated: () => false },
  },
  {
    id: 'percolator-reads-past-locks',
    description:
      "A read does not wait for a lock whose transaction may still commit before the read's " +
      'snapshot.',
    violates: [SNAPSHOT, 'percolator/no-lost-update'],
    needs: ['clients'],
    minNodes: 1,
    sources: ['Peng and Dabek 2010, §2.2, Get'],
    rules: { hidesSnapshot: () => false },
  },
  {
    id: 'percolator-commit-without-lock',
    description: 'A transaction commits although its primary lock was rolled back.',
    violates: ['percolator/atomicity', SNAPSHOT],
    needs: ['clients', 'delay'],
    minNodes: 1,
    sources: ['Peng and Dabek 2010, §2.2, Commit'],
    rules: { commitNeedsLock: false },
  },
  {
    id: 'tso-goes-back',
    description: 'The timestamp oracle restarts from zero after a crash.',
    violates: ['percolator/timestamps-grow', 'percolator/no-lost-update', SNAPSHOT],
    needs: ['clients', 'crash'],
    minNodes: 1,
    sources: ['Peng and Dabek 2010, §2.3'],
    rules: { oracleRemembers: false },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedPercolator(ids: readonly string[]): Percolator {
  return percolator(withMutants(paperRules, percolatorMutants, ids));
}
