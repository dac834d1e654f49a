/** The messages of Maelstrom nodes and their clients as lines of a story. */
import type { Answer, Request, SendRecord } from '../../engine/index.ts';
import type { Command, World } from '../../engine/index.ts';
import { asSent, jsonMessage, jsonMessageText, parseExactly } from '../../support/values/index.ts';
import type { Instant, Line, Timeline } from './timeline.ts';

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

  constructor(timeline: Timeline, world: World) {
    this.timeline = timeline;
    this.world = world;
  }

  /** False for a message of another kind. */
  send({ from, to, payload, dropped }: SendRecord, sent: Instant): boolean {
    const { timeline } = this;
    const { command, response, line: json } = payload as Partial<Sent>;
    const body = command ?? (response?.type === 'ok' ? (response.value as Command) : undefined);
    if (body === undefined && json === undefined) return false;
    const { msg_id: own, in_reply_to: asked, ...fields } = asSent(body ?? bodyIn(json ?? ''));
    const said = jsonMessageText(jsonMessage(fields));
    const line = timeline.add(
      'message',
      [from, to],
      `${said} (${dropped === null ? 'in flight' : 'lost'})`,
      {
        ...sent,
        sent,
        sender: timeline.name(from),
        quotes: [said],
        // Each request of a client is an operation of its own.
        isSingle: body !== undefined,
        isUnfinished: dropped === null,
        isTrouble: dropped !== null,
        isUnreceived: true,
      },
    );
    this.sent.set(payload, line);
    if (body !== undefined) return true;
    const request = this.requests.get(JSON.stringify([to, from, asked]));
    if (asked !== undefined && request !== undefined) this.requestOf.set(line, request);
    if (asked === undefined) this.lastRequests.set(`${from} ${to}`, line);
    if (own !== undefined) this.requests.set(JSON.stringify([from, to, own]), line);
    return true;
  }

  arrive(payload: unknown, to: number): void {
    const { timeline, world } = this;
    const line = this.sent.get(payload);
    if (line === undefined) return;
    const isDown = world.nodes[to]?.status === 'down';
    const [said = ''] = line.quotes;
    if (line.inputs.length > 0) return isDown ? undefined : timeline.repeat(line, said);
    Object.assign(line, { isUnfinished: false, isTrouble: isDown, isUnreceived: isDown });
    const asked = this.staleText(line);
    line.text = isDown ? `${said} (lost)` : `${said}${asked}${timeline.deliver(line)}`;
    line.isStale ||= asked !== '';
  }

  /** Ids are left out, so a reply says what it answers unless that is the latest request. */
  private staleText(reply: Line): string {
    const request = this.requestOf.get(reply);
    if (request === undefined) return '';
    const [said] = request.quotes;
    const isLatest = this.lastRequests.get(request.nodes.join(' '))?.quotes[0] === said;
    return isLatest ? '' : ` (in reply to ${said})`;
  }

  /** Many nodes log every message that they send or receive, which the story already shows. */
  repeats(log: string): boolean {
    return this.world.clients.length > 0 && /\b(?:src|dest|msg_id|type)\\?["']?:/.test(log);
  }
}

const bodyIn = (line: string) => (parseExactly(line) as { body: Record<string, unknown> }).body;

type Sent = Request & Answer & { readonly line: string };
