/** The mutants of chain replication: one deliberate, documented bug each. */
import { withMutants, type RuleMutant } from '../common/index.ts';
import { chainReplication, type ChainReplication } from './index.ts';
import { paperRules, type ChainRules } from './rules.ts';

const SURVIVES = 'chain-replication/acknowledged-survives';
const PROPAGATION = 'chain-replication/update-propagation';

export const chainMutants: readonly RuleMutant<ChainRules>[] = [
  {
    id: 'chain-ack-early',
    description: 'The head acknowledges an update before the tail has it.',
    violates: [SURVIVES],
    needs: ['clients'],
    minNodes: 3,
    sources: ['van Renesse and Schneider 2004, §2'],
    rules: { answers: (isHead) => isHead },
  },
  {
    id: 'chain-gap',
    description:
      'A server accepts updates after a gap, assuming that its old predecessor had sent the ' +
      'missing ones.',
    violates: [PROPAGATION, SURVIVES],
    needs: ['clients', 'reorder'],
    minNodes: 3,
    sources: ['van Renesse and Schneider 2004, §3.2 (Inprocess Requests Invariant)'],
    rules: { followsOn: () => true },
  },
  {
    id: 'chain-old-epoch-heard',
    description: 'A server keeps accepting updates from a head that was removed from the chain.',
    violates: [SURVIVES, PROPAGATION],
    needs: ['clients', 'partition'],
    minNodes: 4,
    sources: ['van Renesse and Schneider 2004, §3 (fail-stop is assumed)', 'HIBARI, 2010'],
    rules: { isFenced: () => false },
  },
  {
    id: 'chain-joins-with-gaps',
    description: 'A server becomes the tail before it has what the old tail had acknowledged.',
    violates: [SURVIVES],
    needs: ['clients', 'crash'],
    minNodes: 3,
    sources: ['van Renesse and Schneider 2004, §3.3'],
    rules: { isCaughtUp: () => true },
  },
  {
    id: 'chain-two-tails',
    description: 'The old tail keeps answering after the new tail has taken over.',
    violates: [SURVIVES],
    needs: ['clients', 'crash'],
    minNodes: 3,
    sources: ['van Renesse and Schneider 2004, §3.3 (T handles no requests any more)'],
    rules: { stopsBeforeHandingOver: false },
  },
  {
    id: 'chain-forward-before-fsync',
    description: 'A server forwards an update before it is on its own disk.',
    violates: [PROPAGATION, SURVIVES],
    needs: ['clients', 'crash', 'disk'],
    minNodes: 3,
    sources: ['van Renesse and Schneider 2004, §2 (servers keep Hist in stable storage)'],
    rules: { forwardingWaitsForDisk: false },
  },
  {
    id: 'chain-read-unconfirmed',
    description: 'A tail that was wrongly removed keeps answering reads from its old state.',
    violates: ['history/linearizable'],
    needs: ['clients', 'partition'],
    minNodes: 3,
    sources: ['van Renesse and Schneider 2004, §3 (fail-stop is assumed)'],
    rules: { confirmsReads: () => false },
  },
  {
    id: 'chain-join-awaits-quiet',
    description:
      'The tail hands over only when the joining server has its whole history, which never ' +
      'happens under load.',
    violates: ['chain-replication/progress'],
    needs: ['clients', 'load', 'crash'],
    minNodes: 3,
    sources: ['Schism 0.12.0'],
    rules: { drainsForJoiner: false },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedChain(ids: readonly string[]): ChainReplication {
  return chainReplication(withMutants(paperRules, chainMutants, ids));
}
