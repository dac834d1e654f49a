/** The messages of Maelstrom nodes and their clients as lines of a story. */
import type { Answer, AnyMessage, Request, SendRecord, Violation } from '../engine/index.ts';
import type { Command, World } from '../engine/index.ts';
import { bodyText } from '../maelstrom/index.ts';
import type { Line, Timeline } from './timeline.ts';

/** Up to this many client requests and replies are all shown. */
const FEW = 24;

export class JsonMessages {
  private readonly timeline: Timeline;
  private readonly world: World;
  private readonly inFlight = new Map<unknown, Line>();
  /** Requests and replies, by the event that began or ended their operation. */
  private readonly ofClients: { readonly line: Line; readonly id: string }[] = [];
  private readonly operationAt = new Map<number, string>();

  constructor(timeline: Timeline, world: World) {
    this.timeline = timeline;
    this.world = world;
  }

  /** False for a message of another kind. */
  send({ from, to, payload, dropped }: SendRecord): boolean {
    const { timeline, world } = this;
    const { command, response, sequence, line: json } = payload as Partial<Sent>;
    const body = command ?? (response?.type === 'ok' ? (response.value as Command) : undefined);
    if (body === undefined && json === undefined) return false;
    const message = payload as AnyMessage;
    const text = body ? bodyText(body) : `${message.type} ${world.protocol.describe?.(message)}`;
    const head = `${timeline.name(from)} → ${timeline.name(to)} ${text}`.trimEnd();
    const line = timeline.add('message', [from, to], dropped === null ? head : `${head} (lost)`);
    if (dropped === null) this.inFlight.set(payload, Object.assign(line, { isUnfinished: true }));
    else line.isTrouble = true;
    if (body === undefined) return true;
    const id = `${Math.max(from, to)} ${sequence}`;
    this.ofClients.push({ line, id });
    if (command !== undefined) this.operationAt.set(timeline.event, id);
    return true;
  }

  arrive(payload: unknown, to: number): void {
    const line = this.inFlight.get(payload);
    if (line === undefined) return;
    this.inFlight.delete(payload);
    line.isUnfinished = false;
    const { sequence } = payload as Partial<Sent>;
    if (to >= this.world.nodes.length)
      this.operationAt.set(this.timeline.event, `${to} ${sequence}`);
    else if (this.world.nodes[to]?.status === 'down') {
      Object.assign(line, { text: `${line.text} (lost)`, isTrouble: true });
    }
  }

  /** Many nodes log every message that they send or receive, which the story already shows. */
  repeats(log: string): boolean {
    return this.world.clients.length > 0 && /\b(?:src|dest|msg_id|type)\\?"?:/.test(log);
  }

  /** The client messages that the violation refers to. They are never omitted. */
  essential({ facts }: Violation): Set<number> {
    const named = new Set(facts.map(({ event = -1 }) => this.operationAt.get(event)));
    const isFew = this.ofClients.length <= FEW;
    const kept = this.ofClients.filter(({ id }) => isFew || named.has(id));
    return new Set(kept.map(({ line }) => line.order));
  }
}

type Sent = Request & Answer & { readonly line: string };
