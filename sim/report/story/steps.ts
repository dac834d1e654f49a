/**
 * The steps of a short failure of Multi-Paxos or PBFT: what each node received, and what that
 * changed. Their bugs are in promises, certificates and snapshots, which leaders and logs omit.
 */
import type { Holdings } from '../../../protocols/common/index.ts';
import { multiPaxosHoldings } from '../../../protocols/multi-paxos/index.ts';
import { pbftHoldings } from '../../../protocols/pbft/index.ts';
import { describeCommand, describeMessage, EventKind } from '../../engine/index.ts';
import type { AnyMessage, PendingEvent, Request, World } from '../../engine/index.ts';
import { LARGE } from './format.ts';
import type { Step } from './step-lines.ts';

const holdingsOf = new Map<string, (state: never) => Holdings>([
  ['multi-paxos', multiPaxosHoldings],
  ['pbft', pbftHoldings],
]);

/** A longer run has not been shrunk, and a page of its steps would explain nothing. */
const MOST_STEPS = 200;
/** A standstill repeats a few steps for this many events at most. */
const MOST_EVENTS = 10_000;

export class Steps {
  /** Empty if the run is not told by its steps. */
  readonly all: Step[] = [];
  private readonly world: World;
  private read: ((state: never) => Holdings) | undefined;
  private readonly held: Holdings[] = [];
  /** The inputs since any node last changed. */
  private readonly idle = new Set<string>();

  constructor(world: World) {
    this.world = world;
    if (world.nodes.length < LARGE) this.read = holdingsOf.get(world.protocol.name);
    for (const { index } of world.nodes) this.changesOf(index);
  }

  after(event: PendingEvent): void {
    const { world, all, idle } = this;
    if (this.read === undefined) return;
    for (const { index, id: node, status } of world.nodes) {
      if (status !== 'up') continue;
      if (event.kind !== EventKind.fault && event.actor !== index) continue;
      const input = inputOf(world, event);
      const changes = this.changesOf(index);
      const key = JSON.stringify([node, input]);
      if (changes.gained.length + changes.dropped.length > 0) idle.clear();
      else if (input.type === '' || (idle.has(key) && world.violation === null)) continue;
      idle.add(key);
      all.push({ at: world.now, event: world.eventIndex, nodes: [node], ...input, ...changes });
    }
    if (!this.read || all.length > MOST_STEPS || world.eventIndex > MOST_EVENTS) this.giveUp();
  }

  /** A node that is down keeps its holdings, so that its restart shows what it has lost. */
  private changesOf(node: number): Pick<Step, 'gained' | 'dropped'> {
    const state = this.world.nodes[node]?.state;
    const before = this.held[node] ?? {};
    let now = before;
    try {
      if (state && this.read) now = this.read(state as never);
    } catch {
      // A user's protocol may have the same name, and a lie may leave anything in a state.
      this.giveUp();
    }
    this.held[node] = now;
    return {
      gained: Object.entries(now).filter(([subject, text]) => before[subject] !== text),
      dropped: Object.keys(before).filter((subject) => !(subject in now)),
    };
  }

  private giveUp(): void {
    this.read = undefined;
    this.all.length = 0;
  }
}

function inputOf(world: World, event: PendingEvent): Pick<Step, 'senders' | 'type' | 'content'> {
  const { kind, from, payload, name } = event;
  const sender = world.nodeIds[from] ?? world.clients[from - world.nodes.length]?.id;
  if (kind === EventKind.timer) return { senders: [], type: `${name} timer`, content: 'fires' };
  if (kind === EventKind.disk) return { senders: [], type: 'disk write', content: 'completes' };
  // A fault and a scripted request have a line already.
  if (sender === undefined) return { senders: [], type: '', content: '' };
  if (kind === EventKind.request) {
    const content = describeCommand((payload as Request).command);
    return { senders: [sender], type: 'request', content };
  }
  const message = payload as AnyMessage;
  // The signer matters only if another node has passed the message on.
  const content = describeMessage(world.protocol, message).replace(` of=${sender}`, '');
  return { senders: [sender], type: message.type, content };
}
