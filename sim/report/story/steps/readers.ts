/** Reads the state of a node in the terms of its protocol, and says what an event has changed. */
import { isAbridged, type Holdings } from '../../../../protocols/common/index.ts';
import { multiPaxosHoldings } from '../../../../protocols/multi-paxos/index.ts';
import { pbftHoldings } from '../../../../protocols/pbft/index.ts';
import type { WithClassDetails, World } from '../../../engine/index.ts';
import { list } from '../../../faults/index.ts';
import { epochWord, namedEpoch, ranges } from '../format.ts';
import { groupBy } from '../group-by.ts';
import { fieldChanges, fieldsOf } from './fields.ts';
import { droppedEntries, serverChanges, serverOf, type Changes, type Server } from './server.ts';
import { attempt, brief, type Effect, type Step } from './step.ts';

export interface Reading extends Pick<Step, 'server' | 'isMilestone'>, Omit<Effect, 'who'> {
  /** Only fields that the summary leaves out have changed. A pass does not tell them. */
  readonly isDetail?: true;
}

/** Remembers each node's last state. A node that is down keeps it, so its restart shows a loss. */
export type Reader = (node: number, isRestart: boolean) => Reading;

const NOTHING: Reading = { changes: [], isMilestone: false };
const UNREADABLE: Reading = { ...NOTHING, changes: ['has a state that the story cannot follow'] };

const holdingsOf = new Map<string, (state: never) => Holdings>([
  ['multi-paxos', multiPaxosHoldings],
  ['pbft', pbftHoldings],
]);

/** The summaries of these protocols leave out durable state, such as timestamps or the ring. */
const STORES: ReadonlySet<string> = new Set([
  'commit-over-raft',
  'conflict-resolution',
  'consistent-hashing',
  'percolator',
  'range-partitioning',
  'replicated-ranges',
  'saga',
  'three-phase-commit',
  'two-phase-commit',
]);

/** `isUsers`: the protocol is a user's module or class. */
export function readerOf(world: World, isUsers: boolean): Reader {
  const { protocol, nodes } = world;
  const states = nodes.flatMap(({ state }) => state ?? []);
  const holdings = holdingsOf.get(protocol.name);
  // A user's protocol may have only the name of a built-in one.
  if (holdings && states.every((state) => attempt(() => holdings(state as never)) !== null)) {
    return holdingsReader(world, holdings);
  }
  const hasLog = states.some((state) => protocol.observe(state).log !== null);
  if (hasLog && (!isUsers || isRaft(world))) return serverReader(world);
  // The summary of a class lists all its fields, of which only those that change are news.
  if (protocol.summary !== undefined && protocol.isClass !== true) {
    if (STORES.has(protocol.name)) return storeReader(world);
    return reader(
      world,
      (state) => protocol.summary?.(state) ?? '',
      (before, now) => ({
        ...NOTHING,
        changes: before === now ? [] : [summaryChange(before, now)],
      }),
    );
  }
  const read = (state: object) => {
    const fields = fieldsOf(world, state, isUsers);
    return fields && { fields, leads: isUsers && protocol.observe(state).leads };
  };
  return reader(world, read, (before, now) => ({
    changes: fieldChanges(world, before.fields, now.fields),
    isMilestone: now.leads && !before.leads,
  }));
}

/**
 * Tells a change by the summary if that shows it, and otherwise by the durable fields. Abridged
 * summaries are not compared, because a key that comes into view would look new.
 */
function storeReader(world: World): Reader {
  let isSmall = true;
  const read = (state: object) => {
    const fields = isSmall ? fieldsOf(world, state, false) : null;
    isSmall = fields !== null;
    return { summary: world.protocol.summary?.(state) ?? '', fields };
  };
  return reader(world, read, (before, now) => {
    const ofFields = before.fields && now.fields && fieldChanges(world, before.fields, now.fields);
    if (before.summary === now.summary) {
      return { ...NOTHING, changes: ofFields ?? [], isDetail: true };
    }
    if (!isAbridged(before.summary) && !isAbridged(now.summary)) {
      return { ...NOTHING, changes: [summaryChange(before.summary, now.summary)] };
    }
    return { ...NOTHING, changes: ofFields?.length ? ofFields : [`is now: ${brief(now.summary)}`] };
  });
}

/** A summary may be a list of clauses with `; ` between them. Those that stay are not repeated. */
function summaryChange(before: string, now: string): string {
  const old = before.split('; ');
  const clauses = now.split('; ');
  const added = clauses.filter((clause) => !old.includes(clause));
  const gone = old.filter((clause) => !clauses.includes(clause));
  if (added.length === 0 && gone.length > 0) return `no longer has: ${brief(gone.join('; '))}`;
  const isPart = added.length > 0 && added.length < clauses.length;
  return isPart ? `now has: ${brief(added.join('; '))}` : `is now: ${brief(now)}`;
}

/** Other protocols have terms too. */
export function isRaft({ protocol, config }: World): boolean {
  if ((protocol as WithClassDetails).isRaft === true) return true;
  const isChecked = config.invariants.some(
    ({ id, isOnDemand }) => id.startsWith('raft/') && !isOnDemand,
  );
  return (protocol.name === 'raft' || isChecked) && epochWord(protocol) === 'term';
}

/** `read` returns null for a state that is too large. That node is then not read again. */
function reader<Held>(
  world: World,
  read: (state: object) => Held | null,
  compare: (before: Held, now: Held, node: number, isRestart: boolean) => Reading,
): Reader {
  const held = world.nodes.map(({ state }) => state && attempt(() => read(state)));
  const unreadable = new Set<number>();
  const loading = new Set<number>();
  return (node, hasRestarted) => {
    const state = world.nodes[node]?.state ?? null;
    if (state === null || unreadable.has(node)) return NOTHING;
    // Only a node that has loaded shows what its restart has lost.
    const isRestart = loading.delete(node) || hasRestarted;
    if (isRestart && world.protocol.observe(state).isBlank === true) {
      loading.add(node);
      return NOTHING;
    }
    const before = held[node] ?? null;
    const reading = attempt(() => {
      const now = read(state);
      held[node] = now;
      if (now === null) return null;
      return before === null ? NOTHING : compare(before, now, node, isRestart);
    });
    if (reading === null) unreadable.add(node);
    return reading ?? UNREADABLE;
  };
}

function serverReader(world: World): Reader {
  return reader<Server>(
    world,
    (state) => serverOf(world, state),
    (before, now, node, isRestart) => ({
      ...listed(serverChanges(world, { name: world.nodeIds[node] ?? '', before, now, isRestart })),
      server: { before, now },
      isMilestone: (now.leads && !before.leads) || droppedEntries(before, now).length > 0,
    }),
  );
}

function holdingsReader(world: World, holdings: (state: never) => Holdings): Reader {
  const read = (state: object) => {
    const { leads, role, epoch } = world.protocol.observe(state);
    const lead = leads ? `becomes ${role} of ${namedEpoch(world, epoch)}` : null;
    return { lead, held: holdings(state as never) };
  };
  return reader(world, read, (before, now, _node, isRestart) => {
    const gained = Object.keys(now.held).filter((name) => before.held[name] !== now.held[name]);
    const dropped = Object.keys(before.held).filter((name) => !(name in now.held));
    const isElected = now.lead !== null && now.lead !== before.lead;
    const changes = listed({
      election: isElected && `${now.lead}`,
      role: before.lead !== null && now.lead === null && !isRestart && 'steps down',
      ...Object.fromEntries(gained.map((name) => [name, now.held[name]])),
      losses: dropped.length > 0 && `${isRestart ? 'has lost' : 'drops'} ${subjectsText(dropped)}`,
    });
    return { ...changes, isMilestone: isElected };
  });
}

function listed(all: Changes): Pick<Effect, 'changes' | 'subjects'> {
  const subjects = Object.keys(all).filter((subject) => all[subject]);
  return { subjects, changes: subjects.map((subject) => all[subject] as string) };
}

/** `slots 1–3 and its promise` */
function subjectsText(subjects: readonly string[]): string {
  const groups = [...groupBy(subjects, (subject) => [subject.replace(/ \d+$/, '')])];
  const texts = groups.flatMap(([name, same]) => {
    const numbers = same.map((subject) => Number(subject.slice(name.length)));
    return same.length === 1 ? same : `${name}s ${ranges(numbers)}`;
  });
  return list(texts);
}
