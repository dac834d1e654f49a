/** A confirmed read has all updates that its client has seen before, and their causes. */
import type { Finding, World } from '../../../sim/engine/index.ts';
import { recorderOf } from '../../../sim/history/index.ts';
import type { Table } from '../../common/index.ts';
import type { Item } from '../messages.ts';
import type { ConflictState } from '../state.ts';
import type { Vector } from '../vectors.ts';
import { found, includes } from './replicas.ts';

/** A replica's items at a client's first and last request. Any answer lies between them. */
interface Asked {
  readonly node: number;
  readonly incarnation: number;
  readonly first: Table<Item>;
  readonly last: Table<Item>;
}

/** By `key/maker/count` of an update: what its replica had before it. */
type Causes = ReadonlyMap<string, Table<Item>>;

/** By key: the updates that a client has seen. */
type Seen = ReadonlyMap<string, Vector>;

/** A read leaves no mark in a replica's state, so this follows requests and responses. */
export class ConfirmedReads {
  /** By client: the replicas that it has asked since its last confirmed operation. */
  private asked = new Map<number, readonly Asked[]>();
  private seen = new Map<number, Seen>();

  noteRequest({ caller, nodes }: World, node: number, { items }: ConflictState): void {
    if (caller < 0) return;
    const incarnation = nodes[node]?.incarnation ?? 0;
    const all = this.asked.get(caller) ?? [];
    const earlier = all.find((one) => one.node === node && one.incarnation === incarnation);
    const last = items.fork();
    const asked = { node, incarnation, first: earlier?.first ?? last, last };
    this.asked.set(caller, [...all.filter((one) => one !== earlier), asked]);
  }

  check(world: World, causes: Causes): Finding | null {
    const confirmed = recorderOf(world)?.confirmedAt(world.eventIndex) ?? null;
    if (confirmed === null) return null;
    const client = world.actorIndex.get(confirmed.client) ?? -1;
    const [asked, other] = (this.asked.get(client) ?? []).filter(
      ({ node }) => node === world.caller,
    );
    this.asked.delete(client);
    const { key, type } = confirmed.command;
    // If the replica has restarted between two attempts, either of its lives may have answered.
    if (asked === undefined || other !== undefined || typeof key !== 'string') return null;
    const seen = this.seen.get(client) ?? new Map<string, Vector>();
    if (type === 'get' && !includes(asked.last.get(key)?.updates, seen.get(key) ?? {})) {
      const name = confirmed.client;
      const what = `answers ${name}, but lacks updates of ${key} that ${name} has already seen`;
      return found(world, asked.node, what);
    }
    this.seen.set(client, withUpdates(seen, key, asked.first.get(key)?.updates ?? {}, causes));
    return null;
  }

  fork(): ConfirmedReads {
    const copy = new ConfirmedReads();
    copy.asked = new Map(this.asked);
    copy.seen = new Map(this.seen);
    return copy;
  }
}

function withUpdates(before: Seen, key: string, updates: Vector, causes: Causes): Seen {
  const seen = new Map(before);
  const add = (of: string, more: Vector): void => {
    const known = { ...seen.get(of) };
    for (const [maker, count] of Object.entries(more)) {
      known[maker] = Math.max(count, known[maker] ?? 0);
    }
    seen.set(of, known);
  };
  for (const [maker, count] of Object.entries(updates)) {
    if (count <= (before.get(key)?.[maker] ?? 0)) continue;
    const earlier = causes.get(`${key}/${maker}/${count}`)?.entries() ?? [];
    for (const [other, item] of earlier) add(other, item.updates);
  }
  add(key, updates);
  return seen;
}
