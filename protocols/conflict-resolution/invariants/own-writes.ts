/** A write supersedes the versions that it has seen, and no others. */
import type { Finding, Invariant, Monitor, Plain, WorldView } from '../../../sim/engine/index.ts';
import type { Item } from '../messages.ts';
import type { ConflictOptions } from '../options.ts';
import type { ConflictState } from '../state.ts';
import type { Table } from '../../common/index.ts';
import { stateOf } from './replicas.ts';
import { hasHistory, isInPast, pastOf, ReadItems, siblings } from './siblings.ts';
import { nodeIdOf } from '../../../invariants/index.ts';

export const ownWriteWins: Invariant = {
  id: 'conflict-resolution/own-write-wins',
  title: 'a write wins over the version that its replica held (last writer wins)',
  source: 'Lamport 1978: what may have caused a write has an earlier timestamp',
  create: (world) => new OwnWrites(world, { hasRival: hasVersion, problem: lostToSeen }),
};

export const unseenStays: Invariant = {
  id: 'conflict-resolution/unseen-stays',
  title: 'a write replaces only the siblings that its client had read or written, and their past',
  source: 'Preguiça et al., PODC 2012 (dotted version vectors)',
  create: (world) => new OwnWrites(world, { hasRival: hasSiblings, problem: lostUnseen }),
};

export const readIsReplaced: Invariant = {
  id: 'conflict-resolution/read-is-replaced',
  title: 'a write replaces what its client last read, and the versions before it, and no others',
  source: 'DeCandia et al. 2007, §4.4 (the context)',
  create: (world) =>
    new OwnWrites(world, { hasRival: hasSiblings, problem: differsFromRead, needsClient: true }),
};

/** A write: the item before and after, and what its client had seen. */
interface Written {
  readonly key: string;
  readonly client: string;
  readonly before: Item | undefined;
  readonly item: Item;
  /** The possible answers to the client's last confirmed read of the key. */
  readonly answers: readonly (Item | undefined)[];
  readonly carriesContext: boolean;
  /** The context that the replica has kept for a client that carries none. */
  readonly kept: Plain;
}

const SIBLING_TYPES: readonly string[] = ['mv-register', 'version-vectors'];

interface Check {
  /** Whether the item has a version of the kind that the invariant speaks of. */
  hasRival(type: ConflictOptions['type'], before: Item | undefined): boolean;
  problem(written: Written, self: string, type: ConflictOptions['type']): string | null;
  /** It judges by the history, so it passes over scripted writes. */
  readonly needsClient?: true;
}

interface Seen {
  readonly incarnation: number;
  readonly items: Table<Item>;
  readonly writes: ConflictState['writes'];
  readonly contexts: Readonly<Record<string, Plain>>;
}

/** O(contexts of clients at the replica + changed keys) after an event. */
class OwnWrites implements Monitor {
  isVacuous = true;
  private readonly check: Check;
  private readonly type: ConflictOptions['type'];
  private seen = new Map<number, Seen>();
  private reads = new ReadItems();
  /** Those who send no context, so that a replica has kept one. Replaced, never mutated. */
  private keptFor: readonly string[] = ['script'];

  constructor({ options }: Pick<WorldView, 'options'>, check: Check) {
    this.check = check;
    this.type = (options as ConflictOptions).type;
  }

  get judged(): boolean {
    return !this.check.needsClient || !this.isVacuous;
  }

  afterClient(world: WorldView): null {
    if (this.followsReads && hasHistory(world)) this.reads.noteResponse(world);
    return null;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const state = stateOf(world, node);
    if (state === null) return null;
    const { items, writes, seen: contexts, self } = state;
    const incarnation = world.nodes[node]?.incarnation ?? 0;
    const last = this.seen.get(node);
    const isSame = last?.incarnation === incarnation;
    const now = {
      incarnation,
      items: items.fork(),
      writes: writes.fork(),
      contexts: { ...contexts },
    };
    this.seen.set(node, now);
    if (this.followsReads && hasHistory(world)) this.reads.noteRequest(world, node, now.items);
    for (const name of Object.keys(contexts)) {
      const reader = name.slice(0, name.indexOf('/'));
      if (!this.keptFor.includes(reader)) this.keptFor = [...this.keptFor, reader];
    }
    if (!isSame || last.writes.version === writes.version) return null;
    const [client, write] = writes.entriesNotIn(last.writes)[0] ?? [];
    const carriesContext = this.followsReads && !this.keptFor.includes(client ?? '');
    const isRecorded = client !== 'script' && hasHistory(world);
    if ((this.check.needsClient || carriesContext) && !isRecorded) return null;
    for (const [key, item] of items.entriesNotIn(last.items)) {
      const before = last.items.get(key);
      const isOwn = (item.updates[self] ?? 0) > (before?.updates[self] ?? 0);
      if (client === undefined || !isOwn) continue;
      const written: Written = {
        key,
        client,
        before,
        item,
        answers: this.reads.before(client, key, write?.sequence ?? 0),
        carriesContext,
        kept: last.contexts[`${client}/${key}`] ?? null,
      };
      this.isVacuous &&= !this.check.hasRival(this.type, before);
      const message = this.check.problem(written, self, this.type);
      if (message === null) continue;
      const name = nodeIdOf(world, node);
      const facts = [before, item].map((one, i) => ({
        text: `${name} ${i === 0 ? 'had' : 'has'} ${JSON.stringify(one?.state ?? null)}`,
        node: name,
        ...(i === 1 ? { event: world.eventIndex } : {}),
      }));
      return { message: `${name} ${message}`, facts };
    }
    return null;
  }

  fork(): OwnWrites {
    const copy = new OwnWrites({ options: { type: this.type } }, this.check);
    copy.isVacuous = this.isVacuous;
    copy.seen = new Map(this.seen);
    copy.reads = this.reads.fork();
    copy.keptFor = this.keptFor;
    return copy;
  }

  private get followsReads(): boolean {
    return this.check.hasRival === hasSiblings && SIBLING_TYPES.includes(this.type);
  }
}

function hasVersion(type: string, item: Item | undefined): boolean {
  return type === 'lww-register' && item !== undefined;
}

function hasSiblings(type: string, item: Item | undefined): boolean {
  return siblings(type, item).length > 0;
}

function lostToSeen({ key, client, item }: Written, self: string, type: string): string | null {
  if (type !== 'lww-register') return null;
  const winner = item.state as { readonly node: string; readonly counter: number } | null;
  if (winner?.node === self && winner.counter === item.updates[self]) return null;
  return `confirms a write of ${key} by ${client}, but keeps the previous version`;
}

/** For a client without a context of its own, the replica says what it has read. */
function lostUnseen(written: Written, _self: string, type: string): string | null {
  const { kept, carriesContext } = written;
  return lostBeyond(carriesContext ? pastsOf(written, type) : [kept], written, type);
}

function differsFromRead(written: Written, _self: string, type: string): string | null {
  const { key, client, item } = written;
  const pasts = pastsOf(written, type);
  const stays = siblings(type, item).find(
    (sibling) => pasts.length > 0 && pasts.every((past) => isInPast(past, sibling)),
  );
  if (stays === undefined) return lostBeyond(pasts, written, type);
  return (
    `keeps a version of ${key} (${stays.id}) after a write by ${client}, ` +
    'who had read it or one that replaced it'
  );
}

/** The client has read one of these. */
function pastsOf({ answers }: Written, type: string): Plain[] {
  return answers.map((answer) => pastOf(type, answer));
}

function lostBeyond(pasts: readonly Plain[], written: Written, type: string): string | null {
  const { key, client, before, item } = written;
  const has = siblings(type, item);
  const lost = siblings(type, before).find(
    (sibling) =>
      !has.some(({ id }) => id === sibling.id) &&
      ![null, ...pasts].some((past) => isInPast(past, sibling, client)),
  );
  if (lost === undefined) return null;
  return `drops a version of ${key} (${lost.id}) for a write by ${client}, who had not seen it`;
}
