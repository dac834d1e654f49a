/** Invariants of leadership and configuration changes: §6; dissertation, §4. */
import type { Finding, NodeId } from '../../../sim/engine/index.ts';
import type { Configuration, ConfigurationAt } from '../membership/configuration.ts';
import type { RaftState } from '../state.ts';
import { plainKey } from '../../../invariants/history/index.ts';
import { nodeIdOf } from '../../../invariants/index.ts';
import type { RaftOptions } from '../options.ts';
import { lagOf, silenceOf } from './catching-up.ts';
import { raftInvariant, type Change } from './watch.ts';

export const leaderInConfiguration = raftInvariant(
  {
    id: 'raft/leader-in-configuration',
    title: 'a leader is a voter in its configuration, unless its removal is not yet committed',
    source: 'Raft (extended), §6; dissertation, §4.2.2',
  },
  () => ({
    onElected: compare,
    onConfiguration: compare,
    onCommitIndex: compare,
    fork() {
      return this;
    },
  }),
);

function compare({ world, node, state }: Change): Finding | null {
  const { role, configurations, currentTerm } = state;
  const { configuration } = configurations[configurations.length - 1] as ConfigurationAt;
  if (role !== 'leader') return null;
  const name = nodeIdOf(world, node);
  if (isVoter(configuration, name) || isBeingRemoved(state, name)) return null;
  const event = world.eventIndex;
  return {
    message: `${name} leads term ${currentTerm} but is not a voter in its configuration`,
    facts: [
      { text: `${name} is leader of term ${currentTerm}`, node: name, event },
      { text: `${name} uses ${describeMembers(configuration)}`, node: name, event },
    ],
  };
}

/** Whether the server was a voter and does not yet know its removal to be committed. */
function isBeingRemoved({ configurations, commitIndex }: RaftState, name: NodeId): boolean {
  const [before, latest] = configurations.slice(-2);
  if (before === undefined || latest === undefined || latest.index <= commitIndex) return false;
  return isVoter(before.configuration, name);
}

export const configurationChange = raftInvariant(
  {
    id: 'raft/configuration-change',
    title: 'configurations change one at a time, and the old and new majorities always overlap',
    source: 'Raft (extended), §6; dissertation, §4.1, §4.3',
  },
  () => ({
    onConfiguration(change) {
      const { configurations } = change.state;
      const [before, latest] = configurations.slice(-2);
      if (before === undefined || latest === undefined) return null;
      return checkOverlap(change, before, latest) ?? checkPreviousCommitted(change, before, latest);
    },
    fork() {
      return this;
    },
  }),
);

function checkOverlap(
  change: Change,
  before: ConfigurationAt,
  latest: ConfigurationAt,
): Finding | null {
  const meets = groupsOf(before.configuration).some((old) =>
    groupsOf(latest.configuration).some((next) => majoritiesOverlap(old, next)),
  );
  return meets
    ? null
    : found(change, before, latest, 'has majorities that may not overlap with those of');
}

/** Applies only to a leader's own changes. A new leader may inherit uncommitted ones. */
function checkPreviousCommitted(
  change: Change,
  before: ConfigurationAt,
  latest: ConfigurationAt,
): Finding | null {
  const { role, currentTerm, commitIndex, log } = change.state;
  const isOwn = role === 'leader' && log.termAt(latest.index) === currentTerm;
  if (!isOwn || before.index <= commitIndex) return null;
  return found(change, before, latest, 'was appended before the commit of');
}

export const promotion = raftInvariant(
  {
    id: 'raft/promotion',
    title: 'a learner is promoted only if it responds, and lags by less than an election timeout',
    source: 'Raft, dissertation, §4.2.1',
  },
  () => ({
    onConfiguration({ world, node, state, before }) {
      const { role, configurations, log, currentTerm, progress } = state;
      const [old, latest] = configurations.slice(-2);
      const isNew = latest !== undefined && latest !== before.configurations?.at(-1);
      if (role !== 'leader' || !isNew || log.termAt(latest.index) !== currentTerm) return null;
      const { learners = [] } = old?.configuration ?? {};
      const promoted = learners.filter((name) => latest.configuration.voters.includes(name));
      const stamp = log.at(latest.index)?.request?.stamp;
      const nowMs = stamp ?? Infinity;
      const { electionTimeoutMinMs } = world.options as RaftOptions;
      const early = promoted.find((name) => lagOf(state, name, nowMs) >= electionTimeoutMinMs);
      const silent = promoted.find(
        (name) => stamp !== undefined && silenceOf(state, name, stamp) >= electionTimeoutMinMs,
      );
      const [leader, event] = [nodeIdOf(world, node), world.eventIndex];
      if (early === undefined) return silent === undefined ? null : unheard(leader, silent, event);
      const { matchIndex = 0 } = progress[early] ?? {};
      return {
        message: `${leader} promotes ${early} before it has caught up`,
        facts: [
          { text: `${leader} uses ${describeMembers(latest.configuration)}`, node: leader, event },
          {
            text: `${leader} has committed up to ${before.commitIndex}`,
            node: leader,
            event: before.commitIndexSince,
          },
          { text: `${leader} knows that ${early} has 1..${matchIndex}`, node: leader, event },
        ],
      };
    },
    fork() {
      return this;
    },
  }),
);

function unheard(leader: string, learner: string, event: number): Finding {
  const text = `${leader} has not heard from ${learner} for an election timeout`;
  return {
    message: `${leader} promotes ${learner}, which may be down`,
    facts: [{ text, node: leader, event }],
  };
}

export const jointIsLeft = raftInvariant(
  {
    id: 'raft/joint-is-left',
    title:
      'a leader leaves a committed joint configuration, unless the request was joint: explicit',
    source: 'Raft (extended), §6; etcd/raft, AutoLeave',
  },
  () => ({
    onCommitIndex({ world, node, state }) {
      const { role, configurations, commitIndex, log, currentTerm, transfer } = state;
      const { index, configuration } = configurations[configurations.length - 1] as ConfigurationAt;
      const isDue = configuration.outgoing.length > 0 && configuration.autoLeave;
      if (role !== 'leader' || !isDue || index > commitIndex || transfer?.isTold) return null;
      // Until it commits an entry in its own term, its commit index comes from earlier leaders.
      if (log.termAt(commitIndex) !== currentTerm) return null;
      const [name, event] = [nodeIdOf(world, node), world.eventIndex];
      return {
        message: `${name} stays in a committed joint configuration`,
        facts: [
          {
            text: `${name} uses ${describeMembers(configuration)}, from index ${index}`,
            node: name,
            event,
          },
          {
            text: `${name}, leader of term ${currentTerm}, has committed ${commitIndex}`,
            node: name,
            event,
          },
        ],
      };
    },
    fork() {
      return this;
    },
  }),
);

export const latestConfiguration = raftInvariant(
  {
    id: 'raft/latest-configuration',
    title: 'a server uses the latest configuration in its log, committed or not',
    source: 'Raft (extended), §6; dissertation, §5.1 for snapshots',
  },
  () => ({
    onConfiguration: checkLatest,
    onLog: checkLatest,
    fork() {
      return this;
    },
  }),
);

/**
 * Checks that the current configuration is in the log and that no later entry is a configuration.
 */
function checkLatest(change: Change): Finding | null {
  const { state, before } = change;
  const { log, snapshot, configurations } = state;
  const inForce = configurations[configurations.length - 1] as ConfigurationAt;
  const first = Math.max(inForce.index + 1, log.firstChange(before));
  for (let index = first; index <= log.lastIndex; index++) {
    const configuration = log.at(index)?.configuration;
    if (configuration !== undefined) return differs(change, inForce, { index, configuration });
  }
  if (inForce.index > log.baseIndex) {
    const configuration = log.at(inForce.index)?.configuration;
    return isSame(configuration, inForce.configuration) ? null : differs(change, inForce, null);
  }
  const last = snapshot?.lastConfig ?? null;
  const isOfSnapshot = last === null || isSame(last.configuration, inForce.configuration);
  return isOfSnapshot ? null : differs(change, inForce, last);
}

/** Usually the same object. After a bug or a load from a file, compare the contents. */
function isSame(a: Configuration | undefined, b: Configuration): boolean {
  return a === b || (a !== undefined && plainKey(a) === plainKey(b));
}

function differs(
  { world, node }: Change,
  inForce: ConfigurationAt,
  latest: ConfigurationAt | null,
): Finding {
  const name = nodeIdOf(world, node);
  const event = world.eventIndex;
  const used = describeMembers(inForce.configuration);
  const there =
    latest === null
      ? `${name} has a different entry at index ${inForce.index}`
      : `${name} has the configuration ${describeMembers(latest.configuration)} ` +
        `` +
        `` +
        `at index ${latest.index}`;
  return {
    message: `${name} uses a configuration that is not the latest in its log`,
    facts: [
      { text: `${name} uses ${used}, from index ${inForce.index}`, node: name, event },
      { text: there, node: name, event },
    ],
  };
}

/** Whether every majority of `a` overlaps with every majority of `b`. */
function majoritiesOverlap(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  const common = a.filter((server) => b.includes(server)).length;
  const fromCommon = (group: readonly NodeId[]) =>
    Math.max(0, Math.floor(group.length / 2) + 1 - (group.length - common));
  return fromCommon(a) + fromCommon(b) > common;
}

function found(
  { world, node }: Change,
  before: ConfigurationAt,
  latest: ConfigurationAt,
  what: string,
): Finding {
  const name = nodeIdOf(world, node);
  const event = world.eventIndex;
  const facts = [before, latest].map(({ index, configuration }) => ({
    text: `${name} has ${describeMembers(configuration)} at index ${index}`,
    node: name,
    event,
  }));
  return {
    message:
      `${name}: the configuration at index ${latest.index} ` +
      `` +
      `${what} the one at index ${before.index}`,
    facts,
  };
}

/** The groups that each need their own majority: C_new, and C_old if the configuration is joint. */
export function groupsOf({ voters, outgoing }: Configuration): readonly (readonly NodeId[])[] {
  return outgoing.length === 0 ? [voters] : [voters, outgoing];
}

export function isVoter(configuration: Configuration, name: NodeId): boolean {
  return groupsOf(configuration).some((group) => group.includes(name));
}

/** `n1 n2 n4 with n1 n2 n3, learners n5` */
export function describeMembers(configuration: Configuration): string {
  const { learners } = configuration;
  const groups = groupsOf(configuration).map((group) => group.join(' '));
  return groups.join(' with ') + (learners.length === 0 ? '' : `, learners ${learners.join(' ')}`);
}
