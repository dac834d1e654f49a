/**
 * The steps of a short failure of Multi-Paxos, PBFT or a user's protocol: what each node received,
 * and what that changed. Their bugs are in promises and certificates, which leaders and logs omit.
 */
import type { Holdings } from '../../../protocols/common/index.ts';
import { multiPaxosHoldings } from '../../../protocols/multi-paxos/index.ts';
import { pbftHoldings } from '../../../protocols/pbft/index.ts';
import { describeCommand, EventKind, type FaultAction } from '../../engine/index.ts';
import type { AnyMessage, PendingEvent, Request, Violation, World } from '../../engine/index.ts';
import { isSignature, messageFields, type StoryLine } from '../../trace/index.ts';
import { fieldChanges, fieldsOf } from './field-changes.ts';
import { epochWord, LARGE } from './format.ts';
import type { Changes, Step } from './step-lines.ts';

const holdingsOf = new Map<string, (state: never) => Holdings>([
  ['multi-paxos', multiPaxosHoldings],
  ['pbft', pbftHoldings],
]);

/** Holdings, or else the fields of a state. */
type Held = Readonly<Record<string, unknown>>;
type Input = Pick<Step, 'senders' | 'type' | 'content'>;
type Reader = (state: never) => Held | null;

/** A longer run has not been shrunk, and a page of its steps would explain nothing. */
const MOST_STEPS = 200;
/** A standstill repeats a few steps for this many events at most. */
const MOST_EVENTS = 10_000;
const MOST_FACTS = 4;

export class Steps {
  /** Empty if the run is not told by its steps. */
  readonly all: Step[] = [];
  /** The first steps of a user's protocol, if its run has too many. */
  beginning: readonly Step[] = [];
  private readonly world: World;
  private read: Reader | undefined;
  private readonly held: Held[] = [];
  /** The inputs since any node last changed. */
  private readonly idle = new Set<string>();
  /** The number of messages that were sent before the current event. */
  private sent: number;
  /** The events at which a Byzantine node altered or invented a message. */
  private readonly forgeries = new Set<number>();

  constructor(world: World, isUsers: boolean) {
    this.world = world;
    this.sent = world.counters.sent;
    if (world.nodes.length < LARGE) this.read = readerOf(world, isUsers);
    for (const { index } of world.nodes) this.changesOf(index);
  }

  /** Only the first lie of each kind has a line of its own, so the steps mark them all. */
  onFault(done: FaultAction): void {
    const isForgery = done.kind === 'lie' && 'told' in done;
    if (isForgery && this.read === fieldsOf) this.forgeries.add(this.world.eventIndex);
  }

  after(event: PendingEvent): void {
    const { world, all, idle } = this;
    if (this.read === undefined) return;
    const isAnswered = this.read === fieldsOf && world.counters.sent > this.sent;
    this.sent = world.counters.sent;
    for (const { index, id: node, status } of world.nodes) {
      if (status !== 'up') continue;
      if (event.kind !== EventKind.fault && event.actor !== index) continue;
      const input = this.markedInput(event);
      const changes = this.changesOf(index);
      const key = JSON.stringify([node, input]);
      if (changes.gained.length + changes.dropped.length > 0) idle.clear();
      else if (input.type === '' || (idle.has(key) && world.violation === null)) continue;
      idle.add(key);
      const place = { at: world.now, event: world.eventIndex, nodes: [node] };
      all.push({ ...place, ...input, ...changes, isAnswered });
    }
    if (this.read === fieldsOf && all.length > MOST_STEPS) this.beginning = [...all];
    if (!this.read || all.length > MOST_STEPS || world.eventIndex > MOST_EVENTS) this.giveUp();
  }

  /** A line for each fact that a step established. Holdings say that in their own words. */
  factLines({ facts }: Violation): StoryLine[] {
    if (this.read !== fieldsOf) return [];
    return this.all
      .flatMap(({ at, event, nodes }) =>
        facts
          .filter((fact) => fact.event === event && nodes.includes(fact.node ?? ''))
          .map(({ text }) => ({ at, event, text, details: [] })),
      )
      .slice(-MOST_FACTS);
  }

  private markedInput(event: PendingEvent): Input {
    const input = inputOf(this.world, event);
    if (event.kind !== EventKind.message || !this.forgeries.has(event.cause)) return input;
    return { ...input, content: `${input.content} (a lie)`.trimStart() };
  }

  /** A node that is down keeps its holdings, so that its restart shows what it has lost. */
  private changesOf(node: number): Changes {
    const state = this.world.nodes[node]?.state;
    const before = this.held[node] ?? {};
    const now = state && this.read ? attempt(this.read, state) : before;
    if (now === null) {
      this.giveUp();
      return { gained: [], dropped: [] };
    }
    this.held[node] = now;
    if (this.read === fieldsOf) return fieldChanges(this.world, before, now);
    return {
      gained: Object.entries(now as Holdings).filter(([subject, text]) => before[subject] !== text),
      dropped: Object.keys(before).filter((subject) => !(subject in now)),
    };
  }

  private giveUp(): void {
    this.read = undefined;
    this.all.length = 0;
  }
}

function readerOf({ protocol, nodes, config }: World, isUsers: boolean): Reader | undefined {
  const states = nodes.flatMap(({ state }) => state ?? []);
  const holdings = holdingsOf.get(protocol.name);
  // A user's protocol may have only the name of a built-in one.
  if (holdings && states.every((state) => attempt(holdings, state) !== null)) return holdings;
  if (!isUsers || protocol.summary !== undefined) return undefined;
  // Elections and entries explain a violation of Raft's invariants. Other protocols have terms too.
  const isRaft =
    protocol.name === 'raft' ||
    config.invariants.some(({ id, isOnDemand }) => id.startsWith('raft/') && !isOnDemand);
  const hasLog = states.some((state) => protocol.observe(state).log !== null);
  return isRaft && hasLog && epochWord(protocol) === 'term' ? undefined : fieldsOf;
}

function attempt(read: Reader, state: object): Held | null {
  try {
    return read(state as never);
  } catch {
    // A lie may leave anything in a state.
    return null;
  }
}

function inputOf(world: World, event: PendingEvent): Input {
  const { kind, from, payload, name, key } = event;
  const sender = world.nodeIds[from] ?? world.clients[from - world.nodes.length]?.id;
  if (kind === EventKind.timer)
    return {
      senders: [],
      type: `${name} timer`,
      content: key === '' ? 'fires' : `fires for ${key}`,
    };
  if (kind === EventKind.disk) return { senders: [], type: 'disk write', content: 'completes' };
  // A fault and a scripted request have a line already.
  if (sender === undefined) return { senders: [], type: '', content: '' };
  if (kind === EventKind.request) {
    const content = describeCommand((payload as Request).command);
    return { senders: [sender], type: 'request', content };
  }
  const message = payload as AnyMessage;
  // The signer matters only if another node has passed the message on.
  const unsigned = Object.entries(message).filter(
    ([, value]) => !isSignature(value) || value.signer !== sender,
  );
  const content =
    world.protocol.describe?.(message).replace(` of=${sender}`, '') ??
    messageFields(Object.fromEntries(unsigned));
  return { senders: [sender], type: message.type, content };
}
