/** Mutants of elections: extended Raft paper §5.1, §5.2, §5.4.1; dissertation §9.6. */
import { n1Leads, n1LeadsThree, n3Follows, n3Overtakes } from './script-openings.ts';
import { type RaftMutant } from './mutant.ts';
import { electedByTooFew, forgottenVote } from './remarks.ts';

const ES = 'raft/election-safety';
const LC = 'raft/leader-completeness';
const LIVE = 'raft/liveness';

export const electionMutants: readonly RaftMutant[] = [
  {
    id: 'dup-vote-count',
    description:
      'A candidate counts replies instead of voters, so a duplicated reply counts twice.',
    violates: [ES],
    remark: electedByTooFew,
    needs: ['duplicate'],
    minNodes: 4,
    sources: ['ktoso/akka-raft#45', 'DEMi, NSDI 2016'],
    rules: { addVote: (votes, voter) => [...votes, voter] },
    script: {
      nodes: 5,
      steps: [
        'fire n1 election',
        'fire n3 election',
        'deliver n2<-n1 RequestVote',
        'duplicate n1<-n2 RequestVoteReply',
        'deliver n1<-n2 RequestVoteReply',
        'deliver n1<-n2 RequestVoteReply',
        'deliver n4<-n3 RequestVote',
        'deliver n5<-n3 RequestVote',
        'deliver n3<-n4 RequestVoteReply',
        'deliver n3<-n5 RequestVoteReply',
      ],
    },
  },
  {
    id: 'stale-vote-reply',
    description: 'A candidate counts a vote from an older term.',
    violates: [ES],
    needs: ['reorder'],
    minNodes: 3,
    sources: ['ktoso/akka-raft#46', 'xnnyygn/xraft#33 (SandTable Xraft#1)'],
    rules: { countsVoteReply: (state, term) => term <= state.currentTerm },
    script: {
      nodes: 3,
      steps: [
        'fire n1 election',
        'deliver n2<-n1 RequestVote term=1',
        'fire n1 election',
        ...n3Follows,
        'deliver n1<-n2 RequestVoteReply term=1',
      ],
    },
  },
  {
    id: 'vote-cleared-same-term',
    description:
      'A server clears its vote when it becomes a follower, even if the term did not change.',
    violates: [ES],
    remark: forgottenVote,
    needs: ['reorder'],
    minNodes: 3,
    sources: ['ktoso/akka-raft#56', 'camunda/camunda#5356', 'microsoft/CCF#5891'],
    rules: { voteInTerm: () => null },
    script: {
      nodes: 3,
      steps: [
        ...n1Leads,
        'fire n3 election',
        'fire n1 heartbeat',
        'deliver n2<-n1 AppendEntries +0',
        'deliver n2<-n3 RequestVote',
        'deliver n3<-n2 RequestVoteReply',
      ],
    },
  },
  {
    id: 'vote-cleared-checkquorum',
    description: 'A leader that steps down for lack of a quorum clears its own vote.',
    violates: [],
    needs: ['check_quorum', 'partition', 'reorder'],
    minNodes: 3,
    sources: ['microsoft/CCF PR#8094'],
    control:
      'A leader first appends a no-op in its term, so the log check rejects every rival in ' +
      'that term.',
    handlers: ({ onTimer }) => ({
      onTimer: {
        ...onTimer,
        quorum(state, effects, key) {
          onTimer.quorum(state, effects, key);
          if (state.role !== 'leader') state.votedFor = null;
        },
      },
    }),
    options: { checkQuorum: true },
  },
  {
    id: 'vote-skip-log-check',
    description: "A voter does not check that the candidate's log is up to date.",
    violates: [LC],
    needs: ['partition'],
    minNodes: 3,
    sources: ['Raft §5.4.1', 'MIT 6.5840 TestBackup3B'],
    rules: { isUpToDate: () => true },
    script: {
      nodes: 3,
      steps: [...n1LeadsThree, ...n3Follows],
    },
  },
  {
    id: 'vote-longest-log-wins',
    description: 'The longer log wins an election, regardless of the terms of the last entries.',
    violates: [LC],
    needs: ['partition'],
    minNodes: 3,
    sources: ['Raft §5.4.1, inverted', 'MongoDB protocol version 0 (Jepsen, MongoDB 3.4.0-rc3)'],
    rules: { isUpToDate: (candidate, log) => candidate.lastLogIndex >= log.lastIndex },
    script: {
      nodes: 3,
      steps: [
        ...n3Overtakes,
        'deliver n2<-n3 AppendEntries',
        'deliver n3<-n2 AppendEntriesReply',
        'deliver n1<-n3 RequestVote term=2',
        'fire n1 election',
        'deliver n2<-n1 RequestVote term=3',
        'deliver n1<-n2 RequestVoteReply term=3',
      ],
    },
  },
  {
    id: 'vote-componentwise',
    description:
      'A voter requires both last term and last index to be at least its own, so two servers ' +
      'can block each other.',
    violates: [LIVE],
    needs: ['partition', 'crash'],
    minNodes: 3,
    sources: ['hashicorp/raft#94', 'databendlabs/openraft@a48a328'],
    rules: {
      isUpToDate: (candidate, log) =>
        candidate.lastLogTerm >= log.lastTerm && candidate.lastLogIndex >= log.lastIndex,
    },
  },
  {
    id: 'quorum-third',
    description: 'A third of the servers plus one count as a majority.',
    violates: [ES],
    remark: electedByTooFew,
    needs: [],
    minNodes: 4,
    sources: ['zeu5/raft-fuzzing (seeded for ModelFuzz)'],
    rules: { quorum: (servers) => Math.floor(servers / 3) + 1 },
    script: {
      nodes: 4,
      steps: [
        'fire n1 election',
        'fire n3 election',
        'deliver n2<-n1 RequestVote',
        'deliver n4<-n3 RequestVote',
        'deliver n1<-n2 RequestVoteReply',
        'deliver n3<-n4 RequestVoteReply',
      ],
    },
  },
  {
    id: 'quorum-half',
    description: 'Half of the servers count as a majority.',
    violates: [ES, LC],
    needs: [],
    minNodes: 2,
    sources: ['textbook'],
    rules: { quorum: (servers) => Math.max(1, Math.floor(servers / 2)) },
    script: { nodes: 2, steps: ['fire n1 election', 'fire n2 election'] },
  },
  {
    id: 'prevote-bumps-term',
    description: 'A server increments its term when it asks for pre-votes.',
    violates: ['raft/stable-term', LIVE],
    needs: ['pre_vote', 'partition'],
    minNodes: 3,
    sources: ['Ongaro, dissertation §9.6'],
    handlers: ({ onTimer }) => ({
      onTimer: {
        ...onTimer,
        election(state, effects, key) {
          state.currentTerm++;
          onTimer.election(state, effects, key);
        },
      },
    }),
    options: { preVote: true },
  },
  {
    id: 'prevote-clears-vote',
    description: 'A server clears its vote for the current term when it asks for pre-votes.',
    violates: [ES],
    remark: forgottenVote,
    needs: ['pre_vote', 'reorder'],
    minNodes: 3,
    sources: ['canonical/raft@98d8f51', 'tikv/raft-rs#83'],
    handlers: ({ onTimer }) => ({
      onTimer: {
        ...onTimer,
        election(state, effects, key) {
          state.votedFor = null;
          onTimer.election(state, effects, key);
        },
      },
    }),
    options: { preVote: true },
    script: {
      nodes: 3,
      options: { pre_vote: true },
      steps: [
        'fire n1 election',
        'fire n3 election',
        'deliver n2<-n1 PreVote',
        'deliver n2<-n3 PreVote',
        'deliver n1<-n2 PreVoteReply',
        'deliver n3<-n2 PreVoteReply',
        'deliver n2<-n1 RequestVote',
        'deliver n1<-n2 RequestVoteReply',
        'fire n2 election',
        'deliver n2<-n3 RequestVote',
        'deliver n3<-n2 RequestVoteReply',
      ],
    },
  },
  {
    id: 'candidate-ignores-equal-term-ae',
    description: 'A candidate does not follow the leader that was elected in its own term.',
    violates: [LIVE],
    needs: [],
    minNodes: 3,
    sources: ["Raft §5.2; Students' Guide to Raft"],
    rules: {
      followsLeaderOf: (state, term) =>
        term > state.currentTerm || (term === state.currentTerm && state.role === 'follower'),
    },
    // Without pre-vote, the candidate's next election would end the stall.
    options: { preVote: true },
  },
  {
    id: 'timer-reset-on-refused-vote',
    description: 'Rejecting a vote request also restarts the election timer.',
    violates: [LIVE],
    needs: ['clock'],
    minNodes: 3,
    sources: ["Students' Guide to Raft"],
    rules: { voteRestartsTimer: () => true },
  },
  {
    id: 'fixed-timeout',
    description: 'All servers use the same election timeout, so votes split again and again.',
    violates: [LIVE],
    needs: [],
    minNodes: 2,
    sources: ['Raft §5.2, §9.3'],
    rules: {
      electionTimeout: ({ electionTimeoutMinMs }) => [electionTimeoutMinMs, electionTimeoutMinMs],
    },
  },
  {
    id: 'higher-term-reply-ignored',
    description: 'A leader does not step down when a reply carries a newer term.',
    violates: [LIVE],
    needs: ['partition'],
    minNodes: 3,
    sources: ['hashicorp/raft#666', 'databendlabs/openraft@4015cc3'],
    handlers: ({ onMessage }) => ({
      onMessage: {
        ...onMessage,
        AppendEntriesReply(state, from, reply, effects) {
          if (reply.term > state.currentTerm) return;
          onMessage.AppendEntriesReply(state, from, reply, effects);
        },
      },
    }),
    // Without pre-vote, the other server's next election would end the stall.
    options: { preVote: true },
  },
];
