/** What a program written for release 0d7873c8 adds to that of 3513c496, which it could use too. */
import { program as typedProgram, simulate, type Passed, type SharedOptions } from 'schism';
import { jointMembershipChanges, membershipChanges } from 'schism/engine';
import type { MultiPaxosState } from 'schism/protocols/multi-paxos';
import type { PbftState } from 'schism/protocols/pbft';
import type { RaftState } from 'schism/protocols/raft';
import type { ClassRules, NodeRules } from 'schism/scenario';
import { redis } from 'schism/stand-ins';
import { program as earlier } from '../3513c496/program.ts';

const shared = { faults: ['kill'], strict: '0.10.0' } satisfies SharedOptions;

export function withTypes(): Promise<Passed> {
  return simulate({
    ...shared,
    programs: { db: redis(), reader: typedProgram<{ got: number[] }>('./reader.ts') },
    always: { short: ({ reader }) => reader.every(({ got = [] }) => got.length < 10) },
    finally: async ({ db }) => (await db.llen('queue')) === 0,
  });
}

export const ofRaft: NodeRules<RaftState> = {
  'has its entries': (nodes) => nodes.every(({ commitIndex, log }) => commitIndex <= log.lastIndex),
};
export const ofPaxos: NodeRules<MultiPaxosState> = {
  'has promised': (nodes) => nodes.some(({ promised }) => promised > 0),
};
export const ofPbft: NodeRules<PbftState> = {
  'changes its view': (nodes) => nodes.some(({ view }) => view > 0),
};
export const ofClass: ClassRules<{ holdsLock: boolean }> = {
  'one holder': (nodes) => nodes.filter(({ holdsLock }) => holdsLock).length <= 1,
};

export async function program(): Promise<object> {
  const nodes = ['n1', 'n2', 'n3'];
  return {
    ...(await earlier()),
    typed: typedProgram('./reader.ts', { count: 2 }),
    changes: [membershipChanges({}, nodes).length, jointMembershipChanges({}, nodes).length],
  };
}
