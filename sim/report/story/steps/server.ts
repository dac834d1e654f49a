/** A node with a log in the words of a story: its role, its vote, its entries and its commits. */
import type { LogView, World } from '../../../engine/index.ts';
import { list } from '../../../faults/index.ts';
import { same } from '../../../trace/index.ts';
import { namedEpoch } from '../format.ts';
import { groupBy } from '../group-by.ts';

/** Copying more entries after each event would slow the run. */
const MOST_ENTRIES = 200;

interface Entry {
  readonly index: number;
  readonly term: number;
  /** Two leaders of one term write different entries with the same index and term. */
  readonly content: unknown;
}

export interface Server {
  readonly role: string;
  readonly leads: boolean;
  readonly epoch: number;
  /** Null if it has not voted in this epoch, or does not show its vote. */
  readonly vote: string | null;
  readonly firstIndex: number;
  readonly last: { readonly index: number; readonly term: number };
  /** The last ones of its log. */
  readonly entries: readonly Entry[];
  readonly decided: number;
  readonly applied: number;
  readonly electorates: readonly (readonly string[])[];
}

const EMPTY_LOG: LogView = { firstIndex: 1, lastIndex: 0, termAt: () => 0 };

export function serverOf({ protocol, nodeIds }: World, state: object): Server {
  const seen = protocol.observe(state);
  const log = seen.log ?? EMPTY_LOG;
  const { votedFor } = ('votedFor' in seen ? seen : state) as { readonly votedFor?: unknown };
  const entries: Entry[] = [];
  const first = Math.max(log.firstIndex, log.lastIndex - MOST_ENTRIES + 1);
  for (let index = first; index <= log.lastIndex; index++) {
    entries.push({ index, term: log.termAt(index), content: contentOf(log.at?.(index)) });
  }
  return {
    role: seen.role,
    leads: seen.leads,
    epoch: seen.epoch,
    vote: typeof votedFor === 'string' && votedFor !== '' ? votedFor : null,
    firstIndex: log.firstIndex,
    last: { index: log.lastIndex, term: log.lastIndex === 0 ? 0 : log.termAt(log.lastIndex) },
    entries,
    decided: seen.decided,
    applied: seen.applied,
    electorates: seen.electorates?.map((group) => [...group]) ?? [nodeIds],
  };
}

/** A class may mark an entry as committed or applied, which makes it no other entry. */
function contentOf(entry: unknown): unknown {
  const { request, command } = (entry ?? {}) as { request?: unknown; command?: unknown };
  return request ?? command ?? null;
}

export interface ServerChange {
  readonly name: string;
  readonly before: Server;
  readonly now: Server;
  /** The node has started again, so it shows what its disk has kept. */
  readonly isRestart: boolean;
}

/** The words for each subject, or false if it has not changed. */
export type Changes = Readonly<Record<string, string | false | undefined>>;

export function serverChanges(world: World, change: ServerChange): Changes {
  const { before, now, isRestart } = change;
  const changes = {
    role: !isRestart && roleChanges(world, change)[0],
    vote: voteChanges(world, change)[0],
    ...logChanges(world, change),
    voters: !same(now.electorates, before.electorates) && `takes ${votersText(now)} for the voters`,
    commits: !isRestart && commitChanges(world, change).join(', '),
  };
  // With any other change, the message or the change itself names the epoch.
  const hasMoved = now.epoch !== before.epoch && !Object.values(changes).some(Boolean);
  return hasMoved ? { epoch: `moves to ${namedEpoch(world, now.epoch)}` } : changes;
}

function votersText({ electorates }: Server): string {
  return electorates.map((group) => group.join(' ')).join(' and ');
}

function roleChanges(world: World, { before, now }: ServerChange): string[] {
  const epoch = namedEpoch(world, now.epoch);
  const isNewEpoch = now.epoch !== before.epoch;
  if (now.leads) return before.leads && !isNewEpoch ? [] : [`becomes ${now.role} of ${epoch}`];
  if (before.leads) return [`steps down in ${epoch}`];
  const isNewRole = now.role !== before.role && before.role !== 'starting';
  const standsAgain = isNewEpoch && now.role === 'candidate';
  if (isNewRole || standsAgain) return [`becomes ${now.role} in ${epoch}`];
  return now.epoch < before.epoch ? [`falls back to ${epoch}`] : [];
}

function voteChanges(world: World, { name, before, now, isRestart }: ServerChange): string[] {
  const lost = before.vote === null ? [] : [`forgets its vote for ${before.vote}`];
  if (isRestart && now.epoch !== before.epoch) {
    return [`is in ${namedEpoch(world, now.epoch)}, not ${before.epoch}`];
  }
  if (now.epoch === before.epoch && now.vote === before.vote) return [];
  if (now.vote === null) return now.epoch === before.epoch ? lost : [];
  return now.vote === name ? [] : [`votes for ${now.vote}`];
}

/** The entries that `before` has and `now` lacks. Compacted entries are not lost. */
export function droppedEntries(before: Server, now: Server): Entry[] {
  const first = now.entries[0]?.index ?? now.firstIndex;
  return before.entries.filter(({ index, term, content }) => {
    const kept = now.entries[index - first];
    return index >= first && (kept?.term !== term || !same(kept.content, content));
  });
}

function logChanges(world: World, { before, now, isRestart }: ServerChange): Changes {
  const dropped = droppedEntries(before, now);
  const added = droppedEntries(now, before);
  const snapshot =
    now.firstIndex === 1 ? 'has no snapshot' : `has a snapshot up to entry ${now.firstIndex - 1}`;
  // The line of a new leader has named the epoch already.
  const isOwn = now.leads && !before.leads && added.every(({ term }) => term === now.epoch);
  return {
    'its snapshot': now.firstIndex !== before.firstIndex && snapshot,
    'dropped entries':
      dropped.length > 0 && `${isRestart ? 'has lost' : 'drops'} ${entriesText(world, dropped)}`,
    'added entries':
      added.length > 0 &&
      `${isRestart ? 'has' : 'appends'} ${isOwn ? indicesText(added) : entriesText(world, added)}`,
  };
}

/** A commit of an entry includes all earlier ones, and usually applies them too. */
function commitChanges(world: World, { before, now }: ServerChange): string[] {
  if (now.decided === before.decided && now.applied === before.applied) return [];
  const last = now.entries.filter(({ index }) => index === now.decided);
  const committed = last.length === 0 ? `entry ${now.decided}` : entriesText(world, last);
  const isAppliedApart = now.decided === before.decided || now.applied !== now.decided;
  const changes = [
    now.decided < before.decided && `lowers its commit index to ${now.decided}`,
    now.decided > before.decided && `commits ${committed}`,
    now.applied !== before.applied && isAppliedApart && `has applied up to entry ${now.applied}`,
  ];
  return changes.filter((text) => text !== false);
}

function indicesText(entries: readonly Entry[]): string {
  const first = entries[0]?.index;
  return entries.length === 1 ? `entry ${first}` : `entries ${first}–${entries.at(-1)?.index}`;
}

/** `entry 2 of term 1 and entries 3–4 of term 3` */
function entriesText(world: World, entries: readonly Entry[]): string {
  const terms = [...groupBy(entries, ({ term }) => [term])];
  return list(terms.map(([term, own]) => `${indicesText(own)} of ${namedEpoch(world, term)}`));
}
