/** The messages of Maelstrom nodes and their clients as lines of a story. */
import type { Answer, Request, SendRecord, Violation } from '../../engine/index.ts';
import type { Command, World } from '../../engine/index.ts';
import { asSent, jsonMessage, jsonMessageText, parseExactly } from '../../support/values/index.ts';
import type { Line, Timeline } from './timeline.ts';

/** Up to this many client requests and replies are all shown. */
const FEW = 24;

export class JsonMessages {
  private readonly timeline: Timeline;
  private readonly world: World;
  private readonly sent = new Map<unknown, Line>();
  /**
   * Messages between nodes: by sender, receiver and id; the latest of each link; by their replies.
   */
  private readonly requests = new Map<string, Line>();
  private readonly lastRequests = new Map<string, Line>();
  private readonly requestOf = new Map<Line, Line>();
  /** Requests and replies, by the event that began or ended their operation. */
  private readonly ofClients: { readonly line: Line; readonly id: string }[] = [];
  private readonly operationAt = new Map<number, string>();

  constructor(timeline: Timeline, world: World) {
    this.timeline = timeline;
    this.world = world;
  }

  /** False for a message of another kind. */
  send({ from, to, payload, dropped }: SendRecord): boolean {
    const { timeline } = this;
    const { command, response, sequence, line: json } = payload as Partial<Sent>;
    const body = command ?? (response?.type === 'ok' ? (response.value as Command) : undefined);
    if (body === undefined && json === undefined) return false;
    const { msg_id: own, in_reply_to: asked, ...fields } = asSent(body ?? bodyIn(json ?? ''));
    const said = jsonMessageText(jsonMessage(fields));
    const line = timeline.add('message', [from, to], '');
    // The lines of clients are selected by identity, so they must not be joined.
    Object.assign(line, {
      said,
      isSingle: body !== undefined,
      isUnfinished: dropped === null,
      isTrouble: dropped !== null,
      isUnreceived: true,
    });
    this.word(line, dropped === null ? ' (in flight)' : ' (lost)');
    this.sent.set(payload, line);
    if (body === undefined) {
      const request = this.requests.get(JSON.stringify([to, from, asked]));
      if (asked !== undefined && request !== undefined) this.requestOf.set(line, request);
      if (asked === undefined) this.lastRequests.set(`${from} ${to}`, line);
      if (own !== undefined) this.requests.set(JSON.stringify([from, to, own]), line);
      return true;
    }
    const id = `${Math.max(from, to)} ${sequence}`;
    this.ofClients.push({ line, id });
    if (command !== undefined) this.operationAt.set(timeline.event, id);
    return true;
  }

  arrive(payload: unknown, to: number): void {
    const { timeline, world } = this;
    const line = this.sent.get(payload);
    if (line === undefined) return;
    const isDown = world.nodes[to]?.status === 'down';
    if (line.inputs.length > 0) return isDown ? undefined : timeline.repeat(line, line.said ?? '');
    Object.assign(line, { isUnfinished: false, isTrouble: isDown, isUnreceived: isDown });
    this.word(
      line,
      isDown ? ' (lost)' : `${this.staleText(line)}${timeline.deliver(line, line.at)}`,
    );
    const { sequence } = payload as Partial<Sent>;
    if (to >= world.nodes.length) this.operationAt.set(timeline.event, `${to} ${sequence}`);
  }

  /** Ids are left out, so a reply says what it answers unless that is the latest request. */
  private staleText(reply: Line): string {
    const request = this.requestOf.get(reply);
    if (request === undefined) return '';
    const isLatest = this.lastRequests.get(request.nodes.join(' '))?.said === request.said;
    return isLatest ? '' : ` (in reply to ${request.said})`;
  }

  private word(line: Line, fate: string): void {
    const [from, to] = line.nodes.map((node) => this.timeline.name(node));
    line.text = `${from} → ${to} ${line.said}${fate}`;
  }

  /** Many nodes log every message that they send or receive, which the story already shows. */
  repeats(log: string): boolean {
    return this.world.clients.length > 0 && /\b(?:src|dest|msg_id|type)\\?["']?:/.test(log);
  }

  /** The requests and replies that the violation refers to, and all others if they are few. */
  ofViolation({ facts }: Violation): { named: Line[]; others: Line[] } {
    const ids = new Set(facts.map(({ event = -1 }) => this.operationAt.get(event)));
    const all = this.ofClients.map(({ line }) => line);
    const named = this.ofClients.filter(({ id }) => ids.has(id)).map(({ line }) => line);
    return { named, others: all.length <= FEW ? all : [] };
  }
}

const bodyIn = (line: string) => (parseExactly(line) as { body: Record<string, unknown> }).body;

type Sent = Request & Answer & { readonly line: string };
