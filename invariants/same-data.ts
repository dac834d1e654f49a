/**
 * `consensus/same-data`: what replicas have made of their logs. The other invariants of consensus
 * compare only entries, so they miss a wrong snapshot, and an entry that is applied twice or never.
 */
import {
  exactText,
  finish,
  hashPlain,
  isObject,
  type Fact,
  type Finding,
} from '../sim/engine/index.ts';
import type { Invariant, Monitor, Plain, WorldView } from '../sim/engine/index.ts';
import { nodeIdOf } from './nodes.ts';
import { isSameData } from './raft/server.ts';

/** What a replica shows. The monitor keeps `data`, so it must never change. */
interface Replica {
  /** Only replicas of one cluster are compared. */
  readonly cluster: string;
  readonly lastApplied: number;
  readonly data: Plain;
}

/** Null for a node that is down, is starting, or holds no data. */
export type ReadReplica = (world: WorldView, node: number) => Replica | null;

export const sameData = {
  id: 'consensus/same-data',
  title: 'replicas that have applied the same entries hold the same data',
  source: 'Schneider, Implementing fault-tolerant services using the state machine approach, 1990',
  correctOnly: true,
} as const;

/** Null for a node without data, such as a witness. Throws the result of `mistake`. */
export function replicaIn(
  seen: Readonly<Record<string, unknown>>,
  mistake: (text: string) => Error,
): Replica | null {
  const { lastApplied, appliedData: data, cluster } = seen;
  if (data === null) return null;
  // A node may apply its entries some time after their commit, so no other index will do.
  if (data === undefined || typeof lastApplied !== 'number') {
    throw mistake(
      `${sameData.id} needs lastApplied, the number of the last applied entry, and appliedData, ` +
        `the data after it; found { ${Object.keys(seen).join(', ')} }`,
    );
  }
  return { cluster: typeof cluster === 'string' ? cluster : '', lastApplied, data: data as Plain };
}

export function sameDataOf(read: ReadReplica): Invariant {
  return { ...sameData, create: () => new SameData(read) };
}

/** The first data that was seen at a position, in a list that forks share. Newest first. */
interface Sighting extends Replica {
  readonly node: number;
  readonly incarnation: number;
  readonly event: number;
  readonly older: Sighting | null;
}

class SameData implements Monitor {
  /** Two processes have agreed on other data than the first of the run. */
  judged = false;
  private readonly read: ReadReplica;
  private newest: Sighting | null = null;
  private highest = -Infinity;
  private firstData: Plain = null;
  /** By node, what was compared last. */
  private compared: (Replica | undefined)[] = [];

  constructor(read: ReadReplica) {
    this.read = read;
  }

  /** A class runs ahead of a synchronous write, so a crash could take back what it shows. */
  afterEvent(world: WorldView, node: number): Finding | null {
    return world.nodes[node]?.waitsForDisk === true ? null : this.compare(world, node);
  }

  /** No crash can follow now. A search may continue the run, so a copy does the remembering. */
  atStop(world: WorldView): Finding | null {
    const copy = this.fork();
    for (const { index, waitsForDisk } of world.correctNodes) {
      const finding = waitsForDisk ? copy.compare(world, index) : null;
      if (finding !== null) return finding;
    }
    return null;
  }

  fork(): SameData {
    return Object.assign(new SameData(this.read), this, { compared: this.compared.slice() });
  }

  hash(): number {
    let sum = 0;
    for (let one = this.newest; one !== null; one = one.older) {
      sum = (sum + finish(hashPlain(one.lastApplied, one.data))) | 0;
    }
    return sum;
  }

  private compare(world: WorldView, node: number): Finding | null {
    const replica = this.read(world, node);
    if (replica === null) return null;
    const { cluster, lastApplied, data } = replica;
    const last = this.compared[node];
    if (last?.data === data && last.lastApplied === lastApplied) return null;
    this.compared[node] = replica;
    this.firstData ??= data;
    const incarnation = world.nodes[node]?.incarnation ?? 0;
    const event = world.eventIndex;
    const own = { cluster, lastApplied, data, node, incarnation, event, older: this.newest };
    const first = this.firstAt(replica);
    if (first === null) {
      this.newest = own;
      this.highest = Math.max(this.highest, lastApplied);
      return null;
    }
    if (!isSameData(first.data, data)) return findingOf(world, first, own);
    const isOtherProcess = first.node !== node || first.incarnation !== incarnation;
    this.judged ||= isOtherProcess && !isSameData(data, this.firstData);
    return null;
  }

  private firstAt({ cluster, lastApplied }: Replica): Sighting | null {
    let one = lastApplied > this.highest ? null : this.newest;
    while (one !== null && (one.lastApplied !== lastApplied || one.cluster !== cluster)) {
      one = one.older;
    }
    return one;
  }
}

function findingOf(world: WorldView, first: Sighting, second: Sighting): Finding {
  const path = firstDifference(first.data, second.data);
  const place = ['appliedData', ...path].join('.');
  const [one, other] = [nodeIdOf(world, first.node), nodeIdOf(world, second.node)];
  const who = one === other ? `${one}, at two times,` : `${one} and ${other}`;
  const factOf = ({ node, event, data, lastApplied }: Sighting): Fact => {
    const name = nodeIdOf(world, node);
    const value = path.reduce(partAt, data);
    const held = value === undefined ? `no ${place}` : `${place} = ${textOf(value)}`;
    return { text: `${name} had ${held} after entry ${lastApplied}`, node: name, event };
  };
  return {
    message: `${who} had different data after entry ${first.lastApplied}, first at ${place}`,
    facts: [factOf(first), factOf(second)],
    // A shrink may change the key and the nodes.
    key: 'different data',
  };
}

/** The keys that lead to the first difference of two values that differ. */
function firstDifference(one: unknown, other: unknown): string[] {
  if (!isObject(one) || !isObject(other) || Array.isArray(one) !== Array.isArray(other)) return [];
  const keys = [...new Set([...Object.keys(one), ...Object.keys(other)])];
  if (!Array.isArray(one)) keys.sort((a, b) => (a < b ? -1 : 1));
  const key = keys.find((name) => !isSameData(partAt(one, name), partAt(other, name)));
  return key === undefined ? [] : [key, ...firstDifference(partAt(one, key), partAt(other, key))];
}

function partAt(value: unknown, key: string): unknown {
  return isObject(value) && Object.hasOwn(value, key) ? value[key] : undefined;
}

const LONGEST_TEXT = 100;

function textOf(value: unknown): string {
  const text = exactText(value);
  return text.length > LONGEST_TEXT ? `${text.slice(0, LONGEST_TEXT)}…` : text;
}
