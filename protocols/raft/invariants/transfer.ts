/** Invariants of leadership transfer: dissertation, §3.10. */
import type { Finding } from '../../../sim/engine/index.ts';
import type { ConfigurationAt } from '../membership/configuration.ts';
import { nodeIdOf } from '../../../invariants/index.ts';
import { describeMembers, isVoter } from './membership.ts';
import { raftInvariant, type Change } from './watch.ts';

export const transferTarget = raftInvariant(
  {
    id: 'raft/transfer-target',
    title:
      'a leader transfers leadership only to a voter, and aborts if the target stops being one',
    source: 'Raft, dissertation, §3.10, §4.2',
  },
  () => ({
    onConfiguration: checkTarget,
    onTransfer: checkTarget,
    fork() {
      return this;
    },
  }),
);

function checkTarget({ world, node, state }: Change): Finding | null {
  const { role, transfer, configurations, currentTerm } = state;
  if (role !== 'leader' || transfer === null) return null;
  const { configuration } = configurations[configurations.length - 1] as ConfigurationAt;
  if (isVoter(configuration, transfer.to)) return null;
  const name = nodeIdOf(world, node);
  const event = world.eventIndex;
  return {
    message: `${name} is transferring leadership to ${transfer.to}, which is not a voter`,
    facts: [
      {
        text:
          `${name}, leader of term ${currentTerm}, is transferring ` +
          `leadership to ${transfer.to}`,
        node: name,
        event,
      },
      { text: `${name} uses ${describeMembers(configuration)}`, node: name, event },
    ],
  };
}

export const transferOfWholeLog = raftInvariant(
  {
    id: 'raft/transfer-of-whole-log',
    title:
      "the target of a leadership transfer has the leader's whole log when it is told to take over",
    source: 'Raft, dissertation, §3.10',
  },
  () => ({
    onTransfer: compare,
    onLeaderLog: compare,
    fork() {
      return this;
    },
  }),
);

function compare({ world, node, state }: Change): Finding | null {
  const { role, transfer, progress, log, currentTerm } = state;
  if (role !== 'leader' || !transfer?.isTold) return null;
  const { matchIndex = 0 } = progress[transfer.to] ?? {};
  if (matchIndex >= log.lastIndex) return null;
  const name = nodeIdOf(world, node);
  const event = world.eventIndex;
  return {
    message: `${name} has told ${transfer.to} to take over, but the target lacks the last entry`,
    facts: [
      {
        text: `${name}, leader of term ${currentTerm}, has 1..${log.lastIndex}`,
        node: name,
        event,
      },
      { text: `${name} knows that ${transfer.to} has 1..${matchIndex}`, node: name, event },
    ],
  };
}
