/**
 * What the search knows about a world, from what every protocol has: roles, epochs, voters, timers,
 * restarts and writes. Nodes are interchangeable, and of two numbers only the order counts.
 */
import { finish, mix, mixString, type Observation, type World } from '../../engine/index.ts';
import { readsAnswered } from '../read-probe/index.ts';
import { observationOf } from '../observation.ts';

/** The few facts by which worlds share the search's effort. */
export interface Level {
  /** The leader with the lowest epoch would answer a read without asking another node. */
  readonly serves: boolean;
  /** The nodes with a higher epoch than that leader's. This and the next two end at `MANY`. */
  readonly ahead: number;
  readonly leaders: number;
  readonly restarts: number;
  /** See `Past`. */
  readonly hasForgotten: boolean;
  /** Some node has other voters than at the start. */
  readonly hasNewVoters: boolean;
}

export interface Facts {
  readonly level: Level;
  /** A hash of the facts about all nodes. */
  readonly cell: number;
  /** For how many more hops of a message the leader serves, up to `MOST_HOPS`. */
  readonly leaseLeft: number;
}

/** What a world does not show of its past. */
export interface Past {
  /** The voters at the start. */
  readonly voters: string;
  readonly nodes: readonly PastOfNode[];
  /** Some node has restarted with an empty disk, or during a write. */
  readonly hasForgotten: boolean;
}

/** A node after the last move. */
interface PastOfNode {
  readonly incarnation: number;
  readonly isWriting: boolean;
  readonly durable: object | null;
  /** Its epoch when it wrote that. A restart may return to this epoch. */
  readonly writtenEpoch: number;
}

const MANY = 2;
/** Enough for an election and a write. */
export const MOST_HOPS = 8;

export function pastAtStart(world: World): Past {
  const voters = votersOf(observationOf(world, 0));
  return pastAfterMove(world, { voters, nodes: [], hasForgotten: false });
}

export function pastAfterMove(world: World, past: Past): Past {
  let { hasForgotten } = past;
  const nodes = world.nodes.map(({ index, incarnation, isWriting, durable }) => {
    const before = past.nodes[index];
    if (before !== undefined && incarnation > before.incarnation) {
      hasForgotten ||= before.isWriting || before.durable === null;
    }
    const writtenEpoch =
      before?.durable === durable ? before.writtenEpoch : (observationOf(world, index)?.epoch ?? 0);
    return { incarnation, isWriting, durable, writtenEpoch };
  });
  return { voters: past.voters, nodes, hasForgotten };
}

/** `asksLeader`: whether linearizable reads are promised, and a node's state can be copied. */
export function factsOf(world: World, past: Past, asksLeader: boolean): Facts {
  const seen = world.nodes.map(({ index }) => observationOf(world, index));
  const running = seen.filter((one) => one !== null);
  const [oldest, ...later] = running.filter(({ leads }) => leads).sort((a, b) => a.epoch - b.epoch);
  const ahead = running.filter(({ epoch }) => epoch > (oldest?.epoch ?? Infinity)).length;
  const restarts = world.nodes.reduce((sum, { incarnation }) => sum + incarnation, 0);
  const leaseLeft = asksLeader && oldest !== undefined ? hopsLeft(world, seen.indexOf(oldest)) : 0;
  const level = {
    serves: leaseLeft > 0,
    ahead: Math.min(ahead, MANY),
    leaders: oldest === undefined ? 0 : Math.min(1 + later.length, MANY),
    restarts: Math.min(restarts, MANY),
    hasForgotten: past.hasForgotten,
    hasNewVoters: running.some((one) => votersOf(one) !== past.voters),
  };
  let cell = 0;
  for (const [index, own] of seen.entries()) {
    if (own !== null) cell = (cell + hashOfNode(world, past, index, own, running)) | 0;
  }
  return { level, cell, leaseLeft };
}

function hopsLeft(world: World, leader: number): number {
  const { latencyUs } = world.config.network;
  const delays = Array.from({ length: MOST_HOPS }, (_, hops) => hops * latencyUs);
  return Math.min(MOST_HOPS, readsAnswered(world, leader, delays));
}

function hashOfNode(
  world: World,
  past: Past,
  index: number,
  own: Observation,
  all: readonly Observation[],
): number {
  const node = world.nodes[index] as World['nodes'][number];
  const timers = [...node.timers.values()].filter(({ armed }) => armed);
  const flags = [
    node.incarnation > 0,
    node.isWriting,
    node.durable === null,
    own.epoch > (past.nodes[index]?.writtenEpoch ?? 0),
    all.some(({ decided }) => decided > own.decided),
    votersOf(own) !== past.voters,
    // Any of its timers can fire without time passing.
    timers.every(({ deadline }) => deadline <= world.now),
  ];
  const rank = all.filter(({ epoch }) => epoch < own.epoch).length;
  let names = 0;
  for (const name of new Set(timers.map((timer) => timer.name))) names ^= mixString(1, name);
  const ofRole = mixString(mix(names, rank), own.role);
  return finish(flags.reduce((hash, flag) => mix(hash, Number(flag)), ofRole));
}

function votersOf(seen: Observation | null): string {
  return seen?.electorates?.join(';') ?? '';
}
