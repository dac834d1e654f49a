/** Bugs that this implementation has had itself. Each wraps the handlers from outside. */
import { overrideEffects, type Pacing } from '../../common/index.ts';
import type { Raft } from '../index.ts';
import type { RaftEffects } from '../messages.ts';
import { optionsOf } from '../options.ts';
import { paperRules } from '../rules.ts';
import { wrapAllHandlers, type RaftMutant } from './mutant.ts';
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

/** After each event, the leader forgets these fields of all its followers. */
function forgetting(...fields: readonly (keyof Pacing | 'isCatchingUp')[]) {
  return (original: Raft): Partial<Raft> =>
    wrapAllHandlers(original, (state, effects, handle) => {
      handle(effects);
      for (const progress of Object.values(state.progress)) {
        for (const field of fields) if (field in progress) delete progress[field];
      }
    });
}

/** A heartbeat earns a probe, but not the resend that follows its refusal. */
function earningOnlyProbes({ onTimer }: Raft): Partial<Raft> {
  const heartbeat: typeof onTimer.heartbeat = (state, effects, key) => {
    const before = Object.values(state.progress).map((one) => [one, one.backedTo] as const);
    onTimer.heartbeat(state, effects, key);
    for (const [progress, backedTo] of before) {
      if (backedTo !== undefined) progress.backedTo = backedTo;
    }
  };
  return { onTimer: { ...onTimer, heartbeat } };
}

/** Writes that follow each other within a round trip. */
const write = (value: number): string[] => [`request n1 put x ${value}`, 'run 5ms'];

const sources = ['Schism 0.13.0, in its own Raft'];
const laterSources = ['Schism 0.14.0, in its own Raft'];
const latestSources = ['Schism 0.15.0, in its own Raft'];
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
    handlers: forgetting('probes', 'appends'),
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
  {
    id: 'refusals-multiply',
    description:
      'A leader resends entries for every copy of a refusal, so duplicates multiply once for ' +
      'each term in which the logs differ.',
    violates: ['raft/bounded-probes'],
    needs: ['duplicate'],
    minNodes: 2,
    deep: true,
    sources: laterSources,
    handlers: forgetting('backedTo'),
    script: {
      nodes: 2,
      steps: [
        ...n1LeadsThree,
        'request n1 put x 1',
        'request n1 put x 2',
        'deliver n2<-n1 AppendEntries prev=2/1',
        ...Array.from({ length: 130 }, () => [
          'duplicate n1<-n2 AppendEntriesReply',
          'deliver n1<-n2 AppendEntriesReply',
        ]).flat(),
      ],
    },
  },
  {
    id: 'learner-awaits-quiet',
    description:
      'A learner is promoted only if it has every committed entry, so under load a distant one ' +
      'never is.',
    violates: ['raft/promotes-learner'],
    needs: ['membership'],
    minNodes: 2,
    deep: true,
    sources: laterSources,
    rules: {
      isCaughtUp: (state, server) => (state.progress[server]?.matchIndex ?? 0) >= state.commitIndex,
    },
    requests: [
      { type: 'change-membership', learn: 'n2' },
      { type: 'change-membership', add: 'n2' },
    ],
    options: { members: ['n1'] },
    script: {
      nodes: 2,
      latencyMs: 5,
      options: { members: ['n1'] },
      steps: [
        'fire n1 election',
        'run 10ms',
        'request n1 change-membership learn=n2',
        'run 100ms',
        ...write(1),
        'request n1 change-membership add=n2',
      ],
    },
  },
  {
    id: 'compaction-outruns-follower',
    description:
      'A leader compacts the entries that follow the snapshot which it is sending, so under load ' +
      'a distant follower needs one snapshot after another.',
    violates: ['raft/snapshot-suffices'],
    needs: ['snapshot', 'loss'],
    minNodes: 3,
    deep: true,
    sources: laterSources,
    handlers: forgetting('isCatchingUp'),
    script: {
      nodes: 3,
      latencyMs: 5,
      options: { snapshot_threshold: 1 },
      steps: [
        'crash n3',
        'expire n1 election',
        'run 50ms',
        'restart n3',
        ...Array.from({ length: 20 }, (_, i) => write(i)).flat(),
      ],
    },
  },
  {
    id: 'pacing-starves-repair',
    description:
      'A heartbeat earns one message, but a repair takes two. A follower that has used up the ' +
      'limit on resends stays behind forever.',
    violates: ['raft/followers-catch-up', 'raft/liveness'],
    needs: ['loss'],
    minNodes: 3,
    deep: true,
    sources: latestSources,
    handlers: earningOnlyProbes,
    script: {
      nodes: 3,
      latencyMs: 5,
      steps: [
        'expire n1 election',
        'run 100ms',
        // n3 misses one entry, and refuses the next 100.
        'request n1 put x 0',
        'drop n3<-n1 AppendEntries +1',
        ...Array.from({ length: 100 }, (_, i) => `request n1 put x ${i + 1}`),
        ...Array.from({ length: 100 }, () => 'deliver n3<-n1 AppendEntries +1'),
        // It also misses all that the leader sends for those refusals.
        { 'one-way': { from: 'n1', to: ['n3'] } },
        'run 20ms',
        'heal partitions',
        'run 4s',
      ],
    },
  },
  {
    id: 'dead-learner-promoted',
    description:
      'An idle leader promotes a learner that is down, because it lacks no entry. The cluster ' +
      'may so lose its quorum.',
    violates: ['raft/promotion'],
    needs: ['membership', 'crash'],
    minNodes: 2,
    sources: latestSources,
    rules: { isResponsive: () => true },
    requests: [
      { type: 'change-membership', learn: 'n2' },
      { type: 'change-membership', add: 'n2' },
    ],
    options: { members: ['n1'] },
    script: {
      nodes: 2,
      latencyMs: 5,
      options: { members: ['n1'] },
      steps: [
        'fire n1 election',
        'run 10ms',
        'request n1 change-membership learn=n2',
        'run 50ms',
        'crash n2',
        'run 200ms',
        'request n1 change-membership add=n2',
      ],
    },
  },
];
