/** Bugs that this implementation has had itself. Each wraps the handlers from outside. */
import type { NodeId } from '../../../sim/engine/index.ts';
import { overrideEffects } from '../../common/index.ts';
import type { Raft } from '../index.ts';
import type { RaftEffects } from '../messages.ts';
import { optionsOf } from '../options.ts';
import { paperRules } from '../rules.ts';
import type { RaftState } from '../state.ts';
import type { RaftMutant } from './mutant.ts';
import { n1LeadsThree } from './script-openings.ts';

/** Drops the longer election timeout of a server that is no candidate. */
function onlyCandidatesWait({ onMessage }: Raft): Partial<Raft> {
  const RequestVote: typeof onMessage.RequestVote = (state, from, message, effects) => {
    const setTimer: RaftEffects['setTimer'] = (timer, atLeastMs, atMostMs, key) => {
      const isWaiting =
        atLeastMs > optionsOf(state).electionTimeoutMinMs &&
        paperRules.waitsForCandidate(state, message);
      if (!isWaiting || state.role === 'candidate')
        effects.setTimer(timer, atLeastMs, atMostMs, key);
    };
    onMessage.RequestVote(state, from, message, overrideEffects(effects, { setTimer }));
  };
  return { onMessage: { ...onMessage, RequestVote } };
}

/** Forgets each message that was counted, so that no limit is ever reached. */
function probesUnlimited({ onMessage }: Raft): Partial<Raft> {
  const handlers = Object.entries(onMessage).map(([type, handle]) => {
    const forgetting = (state: RaftState, from: NodeId, message: never, effects: RaftEffects) => {
      handle(state, from, message, effects);
      const progress = state.progress[from];
      if (progress?.probes !== undefined) delete progress.probes;
      if (progress?.appends !== undefined) delete progress.appends;
    };
    return [type, forgetting] as const;
  });
  return { onMessage: Object.fromEntries(handlers) as Raft['onMessage'] };
}

const sources = ['Schism 0.13.0, in its own Raft'];
const seven = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7'];

export const correctedMutants: readonly RaftMutant[] = [
  {
    id: 'stale-followers-outrun-voter',
    description:
      'Voters that have missed a change of members vote for each other, and take turns to raise ' +
      'the term. A new voter that needs their votes hears of each term too late.',
    violates: ['raft/liveness'],
    needs: ['membership', 'crash', 'partition'],
    minNodes: 6,
    deep: true,
    sources,
    handlers: onlyCandidatesWait,
    requests: [{ type: 'change-membership', add: 'n6', remove: 'n1' }],
    options: { members: seven.slice(0, 5) },
    script: {
      nodes: 8,
      // About two runs of three stall.
      latencyMs: 1,
      options: { members: seven, election_timeout_ms: [150, 300] },
      steps: [
        'expire n1 election',
        'run 100ms',
        'partition n5 n6 n7 | n1 n2 n3 n4 n8',
        'request n1 change-membership add=n8 remove=n1',
        'run 300ms',
        // Only n8 can win now, and it needs the votes of n5, n6 and n7.
        'crash n2 n3 n4',
        'run 1s',
        'heal partitions',
        'run 4s',
      ],
    },
  },
  {
    id: 'probes-multiply',
    description:
      'A leader answers every acknowledgement that shows no progress with another message, so ' +
      'duplicates and probes multiply.',
    violates: ['raft/bounded-probes'],
    needs: ['duplicate'],
    minNodes: 2,
    deep: true,
    sources,
    handlers: probesUnlimited,
    script: {
      nodes: 2,
      steps: [
        ...n1LeadsThree,
        'request n1 put x 1',
        'fire n1 heartbeat',
        'deliver n2<-n1 AppendEntries prev=1/1 +0',
        ...Array.from({ length: 17 }, () => [
          'duplicate n1<-n2 AppendEntriesReply',
          'deliver n1<-n2 AppendEntriesReply',
        ]).flat(),
      ],
    },
  },
];
