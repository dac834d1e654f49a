/**
 * Configurations and their valid transitions: extended Raft paper §6 (joint consensus);
 * dissertation §4.1 (single-server changes) and §4.2.1 (learners).
 */
import { placeIn } from '../../common/index.ts';
import type { NodeId } from '../../../sim/engine/index.ts';

/** The cluster's members. Frozen, because logs, snapshots and states share it. */
export interface Configuration {
  readonly voters: readonly NodeId[];
  /** The voters of C_old while the configuration is joint (C_old,new); otherwise empty. */
  readonly outgoing: readonly NodeId[];
  /** Learners receive the log, but do not vote or count towards a quorum. */
  readonly learners: readonly NodeId[];
  /** Voters of C_old that will be learners when the joint configuration is left. */
  readonly learnersNext: readonly NodeId[];
  /** Whether the leader leaves a joint configuration automatically once it is committed. */
  readonly autoLeave: boolean;
}

/** A configuration and the index of its log entry. The initial configuration has index 0. */
export interface ConfigurationAt {
  readonly index: number;
  readonly configuration: Configuration;
}

/** `add` makes a server a voter, `learn` makes it a learner, and `remove` removes it. */
export interface Change {
  readonly type: 'add' | 'learn' | 'remove';
  readonly server: NodeId;
}

/** The reasons for rejecting a change. */
export const refusals = {
  noVoterLeft: 'no voter would be left',
  tooMany: 'more than one voter would change: that needs a joint configuration',
  joint: 'the configuration is joint: it has to be left first',
  notJoint: 'the configuration is not joint',
  empty: 'there is no voter yet: a first one is added alone',
} as const;
export type Refusal = (typeof refusals)[keyof typeof refusals];

const noServers: readonly NodeId[] = Object.freeze([]);

/** A configuration without learners. Freezes `voters` instead of copying it. */
export function votersOnly(voters: readonly NodeId[]): Configuration {
  return Object.freeze({
    voters: Object.freeze(voters),
    outgoing: noServers,
    learners: noServers,
    learnersNext: noServers,
    autoLeave: false,
  });
}

export function isJoint({ outgoing }: Configuration): boolean {
  return outgoing.length > 0;
}

/** §6: the groups that each need their own majority: C_new, and C_old if there is one. */
export function groupsOf({ voters, outgoing }: Configuration): readonly (readonly NodeId[])[] {
  return outgoing.length === 0 ? [voters] : [voters, outgoing];
}

/** Whether the server has a vote, in C_old or in C_new. */
export function isVoter({ voters, outgoing }: Configuration, server: NodeId): boolean {
  return placeIn(voters, server) >= 0 || placeIn(outgoing, server) >= 0;
}

/** All voters of C_old and C_new. */
export function electorateOf({ voters, outgoing }: Configuration): readonly NodeId[] {
  return outgoing.length === 0 ? voters : withAll(voters, outgoing);
}

/** All servers that receive the log. */
export function membersOf(configuration: Configuration): readonly NodeId[] {
  const { learners } = configuration;
  const electorate = electorateOf(configuration);
  return learners.length === 0 ? electorate : withAll(electorate, learners);
}

/**
 * Dissertation §4.1: a direct change. The old and new voters may differ by at most one server, so
 * that every old majority overlaps with every new one.
 */
export function changeSimply(
  configuration: Configuration,
  changes: readonly Change[],
): Configuration | Refusal {
  if (isJoint(configuration)) return refusals.joint;
  const changed = changeAll(configuration, changes);
  if (changed.voters.length === 0) return refusals.noVoterLeft;
  if (difference(configuration.voters, changed.voters) > 1) return refusals.tooMany;
  return frozen(changed);
}

/** §6: from C_old to C_old,new, in which any number of voters may change. */
export function enterJoint(
  configuration: Configuration,
  changes: readonly Change[],
  autoLeave: boolean,
): Configuration | Refusal {
  if (isJoint(configuration)) return refusals.joint;
  const { voters } = configuration;
  if (voters.length === 0) return refusals.empty;
  const changed = changeAll({ ...configuration, outgoing: voters }, changes);
  if (changed.voters.length === 0) return refusals.noVoterLeft;
  return frozen({ ...changed, autoLeave });
}

/**
 * Dissertation §4.3: changes one voter directly, and more than one through a joint configuration.
 * `joint` forces a joint configuration and says whether it is left automatically.
 */
export function orderlyChange(
  configuration: Configuration,
  changes: readonly Change[],
  joint: 'auto' | 'explicit' | undefined,
): Configuration | Refusal {
  if (joint === undefined) {
    const changed = changeSimply(configuration, changes);
    if (changed !== refusals.tooMany) return changed;
  }
  return enterJoint(configuration, changes, joint !== 'explicit');
}

/** §6: from C_old,new to C_new. */
export function leaveJoint(configuration: Configuration): Configuration | Refusal {
  if (!isJoint(configuration)) return refusals.notJoint;
  const { voters, learners, learnersNext } = configuration;
  return frozen({
    voters,
    outgoing: noServers,
    learners: withAll(learners, learnersNext),
    learnersNext: noServers,
    autoLeave: false,
  });
}

function changeAll(configuration: Configuration, changes: readonly Change[]): Configuration {
  let changed = configuration;
  for (const { type, server } of changes) {
    if (type === 'add') changed = add(changed, server);
    else if (type === 'learn') changed = learn(changed, server);
    else changed = remove(changed, server);
  }
  return changed;
}

function add(configuration: Configuration, server: NodeId): Configuration {
  const others = remove(configuration, server);
  const { voters } = configuration;
  return { ...others, voters: voters.includes(server) ? voters : [...voters, server] };
}

/** A voter of C_old becomes a learner only when the joint configuration ends. */
function learn(configuration: Configuration, server: NodeId): Configuration {
  if (configuration.learners.includes(server)) return configuration;
  const others = remove(configuration, server);
  return others.outgoing.includes(server)
    ? { ...others, learnersNext: [...others.learnersNext, server] }
    : { ...others, learners: [...others.learners, server] };
}

/** C_old keeps its voters. */
function remove(configuration: Configuration, server: NodeId): Configuration {
  const { voters, learners, learnersNext } = configuration;
  return {
    ...configuration,
    voters: without(voters, server),
    learners: without(learners, server),
    learnersNext: without(learnersNext, server),
  };
}

function difference(a: readonly NodeId[], b: readonly NodeId[]): number {
  const missing = (from: readonly NodeId[], to: readonly NodeId[]) =>
    from.filter((server) => !to.includes(server)).length;
  return missing(a, b) + missing(b, a);
}

function without(servers: readonly NodeId[], server: NodeId): readonly NodeId[] {
  return servers.includes(server) ? servers.filter((other) => other !== server) : servers;
}

function withAll(servers: readonly NodeId[], more: readonly NodeId[]): readonly NodeId[] {
  return [...servers, ...more.filter((server) => !servers.includes(server))];
}

function frozen(configuration: Configuration): Configuration {
  const { voters, outgoing, learners, learnersNext } = configuration;
  for (const servers of [voters, outgoing, learners, learnersNext]) Object.freeze(servers);
  return Object.freeze(configuration);
}
