/** The siblings of an item, and those that the confirmed reads of a client have shown to it. */
import type { Plain, World, WorldView } from '../../../sim/engine/index.ts';
import { recorderOf } from '../../../sim/history/index.ts';
import type { Table } from '../../common/index.ts';
import type { Item } from '../messages.ts';
import type { DotStore } from '../types/dots.ts';
import type { Vector } from '../vectors.ts';
import { includes } from './replicas.ts';

/** A version, identified by its vector, or by its dot if the vector is null. */
export interface Sibling {
  readonly id: string;
  readonly vector: Vector | null;
}

export function siblings(type: string, item: Item | undefined): Sibling[] {
  const state = item?.state ?? null;
  if (state === null) return [];
  if (type === 'version-vectors') {
    const versions = state as unknown as readonly { readonly vector: Vector }[];
    return versions.map(({ vector }) => ({ id: JSON.stringify(vector), vector }));
  }
  if (type !== 'mv-register') return [];
  const { dots } = state as unknown as { readonly dots: object };
  return Object.keys(dots).map((id) => ({ id, vector: null }));
}

/** What a read of this item shows to its client: its siblings, and all that they have replaced. */
export function pastOf(type: string, item: Item | undefined): Plain {
  if (type === 'mv-register') return (item?.state as DotStore | undefined)?.context ?? null;
  const all: Record<string, number> = {};
  for (const { vector } of siblings(type, item)) {
    for (const [writer, count] of Object.entries(vector ?? {})) {
      all[writer] = Math.max(count, all[writer] ?? 0);
    }
  }
  return all;
}

/** Whether this past has the version. `own` is a writer whose vector entry does not count. */
export function isInPast(past: Plain, { id, vector }: Sibling, own?: string): boolean {
  if (vector !== null) {
    const ofOwn = own === undefined ? {} : { [own]: Infinity };
    return includes({ ...(past as Vector | null), ...ofOwn }, vector);
  }
  if (past === null) return false;
  const context = past as DotStore['context'];
  const colon = id.lastIndexOf(':');
  const seen = context.vector[id.slice(0, colon)] ?? 0;
  return Number(id.slice(colon + 1)) <= seen || context.cloud.includes(id);
}

/** A light world does not say whose request or response it delivers. */
export function hasHistory(world: WorldView): world is World {
  return 'caller' in world && recorderOf(world) !== null;
}

/** A replica's items when a request of a client arrived. */
interface Asked {
  readonly node: number;
  readonly items: Table<Item>;
  readonly earlier: Asked | undefined;
}

interface Read {
  readonly sequence: number;
  /** A replica may have answered several attempts, and any of these may have arrived. */
  readonly answers: readonly (Item | undefined)[];
  readonly earlier: Read | undefined;
}

/** It follows requests and the history, and reads no context of a client or a replica. */
export class ReadItems {
  /** By client: its requests since its last confirmed operation. */
  private asked = new Map<number, Asked>();
  /** By `client/key`. A write may arrive after later reads, so all are kept. */
  private reads = new Map<string, Read>();

  noteRequest({ caller }: World, node: number, items: Table<Item>): void {
    if (caller >= 0) this.asked.set(caller, { node, items, earlier: this.asked.get(caller) });
  }

  noteResponse(world: World): void {
    const confirmed = recorderOf(world)?.confirmedAt(world.eventIndex) ?? null;
    if (confirmed === null) return;
    const { client, sequence, command } = confirmed;
    const { key, type } = command;
    const actor = world.actorIndex.get(client) ?? -1;
    const last = this.asked.get(actor);
    this.asked.delete(actor);
    if (type !== 'get' || typeof key !== 'string') return;
    const answers: (Item | undefined)[] = [];
    for (let one = last; one !== undefined; one = one.earlier) {
      if (one.node === world.caller) answers.push(one.items.get(key));
    }
    const name = `${client}/${key}`;
    this.reads.set(name, { sequence, answers, earlier: this.reads.get(name) });
  }

  /** The possible answers to the client's last confirmed read before its operation `sequence`. */
  before(client: string, key: string, sequence: number): Read['answers'] {
    let read = this.reads.get(`${client}/${key}`);
    while (read !== undefined && read.sequence > sequence) read = read.earlier;
    return read?.answers ?? [];
  }

  fork(): ReadItems {
    const copy = new ReadItems();
    copy.asked = new Map(this.asked);
    copy.reads = new Map(this.reads);
    return copy;
  }
}
