/** The mutants of chain replication: one deliberate, documented bug each. */
import type { NodeId } from '../../sim/engine/index.ts';
import { withMutants, type RuleMutant } from '../common/index.ts';
import { chainReplication, type ChainReplication } from './index.ts';
import type { ChainEffects } from './messages.ts';
import { paperRules, type ChainRules } from './rules.ts';
import type { ChainState } from './state.ts';

const SURVIVES = 'chain-replication/acknowledged-survives';
const PROPAGATION = 'chain-replication/update-propagation';

const MULTIPLY = 'chain-resends-multiply';

/** Forgets what earlier replies have caused, so that no limit is ever reached. */
function resendingAlways(original: ChainReplication): ChainReplication {
  const { onMessage } = original;
  const unpaced =
    <Message>(handle: Handler<Message>): Handler<Message> =>
    (state, from, message, effects) => {
      state.pacing = {};
      handle(state, from, message, effects);
    };
  const [Gap, Stored] = [unpaced(onMessage.Gap), unpaced(onMessage.Stored)];
  return { ...original, onMessage: { ...onMessage, Gap, Stored } };
}

type Handler<Message> = (
  state: ChainState,
  from: NodeId,
  message: Message,
  effects: ChainEffects,
) => void;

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
  {
    id: MULTIPLY,
    description:
      'A server sends updates for every copy of a reply, so duplicates multiply while its ' +
      'successor catches up.',
    violates: ['chain-replication/bounded-resends'],
    needs: ['clients', 'duplicate'],
    minNodes: 3,
    deep: true,
    sources: ['Schism 0.14.0'],
    rules: {},
    script: {
      nodes: 3,
      steps: [
        'request n1 put x 1',
        'request n1 put x 2',
        'deliver n2<-n1 Forward prev=1',
        ...Array.from({ length: 130 }, () => ['duplicate n1<-n2 Gap', 'deliver n1<-n2 Gap']).flat(),
      ],
    },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedChain(ids: readonly string[]): ChainReplication {
  const protocol = chainReplication(withMutants(paperRules, chainMutants, ids));
  return ids.includes(MULTIPLY) ? resendingAlways(protocol) : protocol;
}
