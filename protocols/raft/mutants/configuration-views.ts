/** Mutants of which configuration is in effect: D §4.1, §4.2.1; extended Raft paper §6. */
import { n1LeadsThree, n2Follows } from './script-openings.ts';
import { groupsOf } from '../membership/configuration.ts';
import { configurationAt } from '../membership/log.ts';
import { membershipRules } from '../membership/rules.ts';
import { latestConfiguration, type RaftState } from '../state.ts';
import { type RaftMutant } from './mutant.ts';

const ES = 'raft/election-safety';

const type = 'change-membership';
const three = { members: ['n1', 'n2', 'n3'] };

const bothChanges = [
  { type, add: 'n2' },
  { type, add: 'n3' },
];

/** The cluster grows from n1 to three. n1 restarts believing it is alone; n2 counts all three. */
const grownFromOne = {
  nodes: 3,
  options: { members: ['n1'] },
  steps: [
    'fire n1 election',
    'request n1 change-membership add=n2',
    'deliver n2<-n1 AppendEntries',
    'deliver n1<-n2 AppendEntriesReply refused',
    'deliver n2<-n1 AppendEntries prev=0/0',
    'deliver n1<-n2 AppendEntriesReply match=2',
    'request n1 change-membership add=n3',
    'deliver n2<-n1 AppendEntries prev=2/1',
    'deliver n1<-n2 AppendEntriesReply match=3',
    'fire n1 heartbeat',
    'deliver n2<-n1 AppendEntries commit=3',
    'crash n1',
    'restart n1',
    'fire n1 election',
    ...n2Follows,
  ],
};

export const configurationViewMutants: readonly RaftMutant[] = [
  {
    id: 'config-view-deadlock',
    description: 'Elections use the committed configuration, but commits use the latest one.',
    violates: [ES],
    remark:
      'The documented effect is a stall: voters disagree after a crash and no candidate wins. ' +
      'If they are two changes apart, their majorities do not even overlap.',
    needs: ['membership', 'crash'],
    minNodes: 3,
    sources: ['hashicorp/raft#522', 'hashicorp/raft#614', 'hashicorp/raft#472'],
    rules: {
      majorities: (state, agreement) =>
        agreement === 'election'
          ? groupsAt(state, state.commitIndex)
          : membershipRules.majorities(state, agreement),
    },
    options: { members: ['n1'] },
    requests: bothChanges,
    script: grownFromOne,
  },
  {
    id: 'conf-apply-gap-campaign',
    description:
      'A configuration takes effect only when it is applied, and servers campaign without ' +
      'waiting for that.',
    violates: [ES],
    remark:
      'Disjoint majorities may also commit conflicting entries before two leaders share a term.',
    needs: ['membership', 'crash'],
    minNodes: 3,
    sources: ['etcd-io/raft@e6ce296 (etcd-io/etcd#12134)', 'etcd-io/etcd#7280'],
    rules: { majorities: (state) => groupsAt(state, state.lastApplied) },
    options: { members: ['n1'] },
    requests: bothChanges,
    script: grownFromOne,
  },
  {
    id: 'promote-before-applied',
    description: 'A learner is promoted before it has caught up.',
    violates: ['raft/promotion'],
    remark:
      'The documented effect is a stall: the cluster waits for a voter with an empty log. The ' +
      'invariant catches the promotion itself.',
    needs: ['membership'],
    minNodes: 4,
    sources: ['RedisLabs/raft#12', 'RedisLabs/redisraft#48'],
    rules: { isCaughtUp: () => true, isResponsive: () => true },
    options: three,
    requests: [
      { type, learn: 'n4' },
      { type, add: 'n4' },
    ],
    script: {
      nodes: 4,
      options: { members: ['n1', 'n2', 'n3'] },
      steps: [
        ...n1LeadsThree,
        'request n1 change-membership learn=n4',
        'deliver n2<-n1 AppendEntries prev=1/1',
        'deliver n1<-n2 AppendEntriesReply match=2',
        'request n1 change-membership add=n4',
      ],
    },
  },
  {
    id: 'joint-stuck',
    description: 'Only the leader that began a joint configuration ever leaves it.',
    violates: ['raft/joint-is-left'],
    remark:
      'The documented effect is a stall, which occurs only when servers of the old ' +
      'configuration shut down. The invariant catches a leader that commits and stays in the ' +
      'joint configuration.',
    needs: ['membership', 'crash'],
    minNodes: 4,
    sources: ['etcd-io/raft@477ebd8 (etcd-io/etcd#12136)', 'baidu/braft#407'],
    rules: {
      jointToLeave: (state) => {
        const { index } = latestConfiguration(state);
        const isOwn = state.log.termAt(index) === state.currentTerm;
        return isOwn ? membershipRules.jointToLeave(state) : null;
      },
    },
    options: three,
    requests: [{ type, add: 'n4', joint: 'auto' }],
    script: {
      nodes: 4,
      options: three,
      steps: [
        ...n1LeadsThree,
        'request n1 change-membership add=n4 joint=auto',
        'deliver n2<-n1 AppendEntries prev=1/1',
        'fire n2 election',
        'deliver n3<-n2 RequestVote',
        'deliver n4<-n2 RequestVote',
        'deliver n2<-n3 RequestVoteReply',
        'deliver n2<-n4 RequestVoteReply',
        'deliver n3<-n2 AppendEntries prev=2/1',
        'deliver n2<-n3 AppendEntriesReply',
        'deliver n3<-n2 AppendEntries prev=0/0',
        'deliver n2<-n3 AppendEntriesReply match=3',
        'deliver n4<-n2 AppendEntries prev=2/1',
        'deliver n2<-n4 AppendEntriesReply',
        'deliver n4<-n2 AppendEntries prev=0/0',
        'deliver n2<-n4 AppendEntriesReply match=3',
      ],
    },
  },
];

function groupsAt(state: RaftState, index: number): ReturnType<typeof groupsOf> {
  return groupsOf(configurationAt(state, index).configuration);
}
