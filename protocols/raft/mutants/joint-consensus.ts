/** Mutants of joint consensus (extended Raft paper §6) and of learners (dissertation §4.2.1). */
import { n1LeadsThree, n2Follows } from './script-openings.ts';
import {
  electorateOf,
  enterJoint,
  isJoint,
  membersOf,
  refusals,
  type Change,
  type Configuration,
} from '../membership/configuration.ts';
import { configurationAt } from '../membership/log.ts';
import { membershipRules } from '../membership/rules.ts';
import { configurationOf } from '../state.ts';
import { type RaftMutant } from './mutant.ts';

const ES = 'raft/election-safety';
const LC = 'raft/leader-completeness';
const CHANGE = 'raft/configuration-change';

const type = 'change-membership';
const three = { members: ['n1', 'n2', 'n3'] };

export const jointConsensusMutants: readonly RaftMutant[] = [
  {
    id: 'reconfig-one-step',
    description: 'Any number of servers change at once, without a joint configuration.',
    violates: [CHANGE, ES],
    needs: ['membership'],
    minNodes: 5,
    sources: ['Raft §6, Figure 10'],
    rules: { nextConfiguration: inOneStep },
    options: three,
    requests: [{ type, add: 'n4,n5' }],
    script: {
      nodes: 5,
      options: { members: ['n1', 'n2', 'n3'] },
      steps: [...n1LeadsThree, 'request n1 change-membership add=n4,n5'],
    },
  },
  {
    id: 'joint-union-quorum',
    description: 'In a joint configuration, a majority of the union of both groups is enough.',
    violates: [ES, LC],
    needs: ['membership'],
    minNodes: 5,
    sources: ['microsoft/CCF#3837', 'microsoft/CCF#3948', 'microsoft/CCF PR#4018'],
    rules: {
      majorities: (state) => [electorateOf(configurationOf(state))],
    },
    options: three,
    requests: [{ type, add: 'n4,n5', remove: 'n2,n3', joint: 'explicit' }],
    script: {
      nodes: 5,
      options: { members: ['n1', 'n2', 'n3'], max_entries: 1 },
      steps: [
        ...n1LeadsThree,
        'request n1 change-membership add=n4,n5 remove=n2,n3',
        'deliver n4<-n1 AppendEntries',
        'deliver n1<-n4 AppendEntriesReply',
        'deliver n4<-n1 AppendEntries prev=0/0',
        'deliver n1<-n4 AppendEntriesReply',
        'deliver n4<-n1 AppendEntries prev=1/1',
        'fire n4 election',
        'deliver n1<-n4 RequestVote',
        'deliver n5<-n4 RequestVote',
        'deliver n4<-n1 RequestVoteReply',
        'deliver n4<-n5 RequestVoteReply',
        ...n2Follows,
      ],
    },
  },
  {
    id: 'joint-first-config-only',
    description: 'In a joint configuration an entry is committed by a majority of C_old alone.',
    violates: [LC],
    needs: ['membership', 'crash'],
    minNodes: 5,
    sources: ['databendlabs/openraft@6c0ccaf'],
    rules: {
      majorities: (state, agreement) => {
        const { voters, outgoing } = configurationOf(state);
        if (outgoing.length === 0) return [voters];
        return agreement === 'commit' ? [outgoing] : [voters, outgoing];
      },
    },
    options: three,
    requests: [{ type, add: 'n4,n5', remove: 'n2,n3', joint: 'auto' }],
  },
  {
    id: 'joint-leave-twice',
    description:
      'A leader leaves a joint configuration a second time if other entries follow the first ' +
      'attempt.',
    violates: [CHANGE],
    needs: ['membership'],
    minNodes: 4,
    sources: ['etcd-io/raft@bd3c759', 'etcd-io/etcd#12582'],
    rules: {
      jointToLeave: (state) => {
        const { configuration } = configurationAt(state, state.commitIndex);
        if (!isJoint(configuration) || !configuration.autoLeave) return null;
        const last = state.log.at(state.log.lastIndex)?.configuration ?? configuration;
        return isJoint(last) ? configuration : null;
      },
    },
    options: three,
    requests: [{ type, add: 'n4', joint: 'auto' }],
  },
  {
    id: 'learner-counted',
    description: "A learner's acknowledgement counts towards the majority.",
    violates: [LC],
    needs: ['membership'],
    minNodes: 4,
    sources: ['RedisLabs/raft@c4de21e'],
    rules: {
      matchesIn: (state, group) => {
        const { learners } = configurationOf(state);
        return membershipRules.matchesIn(state, [...group, ...learners]);
      },
    },
    options: three,
    requests: [{ type, learn: 'n4' }],
  },
  {
    id: 'learner-campaigns',
    description: 'A learner whose election timer fires becomes a candidate.',
    violates: ['raft/leader-in-configuration'],
    needs: ['membership'],
    minNodes: 4,
    sources: ['hashicorp/raft#483 (@656e6c0)', 'hashicorp/raft#526 (@6b4e320)'],
    rules: { mayCampaign: (state, self) => membersOf(configurationOf(state)).includes(self) },
    options: three,
    requests: [{ type, learn: 'n4' }],
  },
];

/** Goes directly to the configuration that would follow the joint one. */
function inOneStep(
  configuration: Configuration,
  changes: readonly Change[],
): ReturnType<typeof enterJoint> {
  if (isJoint(configuration)) return refusals.joint;
  const joint = enterJoint(configuration, changes, false);
  return typeof joint === 'string' ? joint : { ...joint, outgoing: [] };
}
