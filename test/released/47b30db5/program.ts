/** What a program written for release 47b30db5 adds to that of 0d7873c8, which it could use too. */
import type { SharedOptions } from 'schism';
import type { RaftState } from 'schism/protocols/raft';
import type { NodeRules, WithKeysAndTime } from 'schism/scenario';
import { program as earlier } from '../0d7873c8/program.ts';

export const shared = { faults: ['kill'], strict: '0.11.0' } satisfies SharedOptions;

export const timed: WithKeysAndTime<NodeRules<RaftState>> = {
  'has a leader soon after a fault': (nodes, { sinceFaultMs }) =>
    sinceFaultMs < 5000 || nodes.some(({ role }) => role === 'leader'),
};

export function program(): Promise<object> {
  return earlier();
}
