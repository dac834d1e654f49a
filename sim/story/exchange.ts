/** One message between two programs, its outcome, and its story line. */
import { ms } from '../faults/index.ts';
import type { DecodedMessage } from '../stand-ins/decoders/index.ts';
import type { Line, Timeline } from './timeline.ts';

/** A message or reply that takes this long is reported as late. */
const LATE_US = 100_000;
/**
 * In a hang, a shorter wait at the end of the run counts as one iteration of a loop, not as stuck.
 */
export const STUCK_US = 1_000_000;

export class Exchange {
  readonly from: number;
  readonly to: number;
  readonly line: Line;
  readonly decoded: DecodedMessage;
  readonly sentAt: number;
  /** What the server replied, whether or not the client got it. */
  reply: DecodedMessage | null = null;
  /** The indexes of the events in which it was sent and answered. */
  readonly events: { readonly sent: number; answered?: number };
  private readonly timeline: Timeline;
  private readonly text: string;
  private hasArrived = false;
  /** The line of a late arrival. */
  private arrival: Line | null = null;
  private answeredAt: number | null = null;
  private failure: string | null = null;

  constructor(timeline: Timeline, from: number, to: number, decoded: DecodedMessage) {
    this.timeline = timeline;
    this.from = from;
    this.to = to;
    this.decoded = decoded;
    this.text = decoded.text();
    this.sentAt = timeline.now;
    this.events = { sent: timeline.event };
    this.line = timeline.add('message', [from, to], decoded.isRoutine === true ? '' : this.text);
  }

  get isRequest(): boolean {
    return this.decoded.part === 'ask';
  }
  /** Whether the sender has neither a reply nor an error. */
  get isOpen(): boolean {
    return this.answeredAt === null && this.failure === null;
  }
  get isAnswered(): boolean {
    return this.answeredAt !== null;
  }
  get hasFailed(): boolean {
    return this.answeredAt === null ? this.failure !== null : this.reply?.isError === true;
  }

  arrive(): void {
    const { timeline, from, to } = this;
    this.hasArrived = true;
    if (this.decoded.isRoutine === true) return;
    // What an SQL statement sees depends on when the server gets it.
    if (this.decoded.statement !== undefined) timeline.move(this.line);
    else if (timeline.now - this.sentAt >= LATE_US || this.failure !== null) {
      this.arrival = timeline.add('message', [to, from], this.text);
    } else timeline.receive(this.line, to);
  }
  answer(): void {
    this.answeredAt = this.timeline.now;
    this.events.answered = this.timeline.event;
  }
  /** The first reason counts: a client that gave up does not see the reset that follows. */
  fail(reason: string): void {
    if (this.isOpen) this.failure = reason;
  }

  /** Writes its lines, now that the outcome is known. */
  write(isHang: boolean): void {
    const { timeline, line, arrival, reply, text, sentAt } = this;
    const [from, to] = [timeline.name(this.from), timeline.name(this.to)];
    const isWaiting = this.isRequest ? this.isOpen : this.isOpen && !this.hasArrived;
    line.isUnfinished = isWaiting && timeline.now - sentAt < (isHang ? STUCK_US : LATE_US);
    const isLost = this.isRequest ? this.answeredAt === null : !this.hasArrived;
    const isLate = (this.answeredAt ?? sentAt) - sentAt >= LATE_US;
    // Redis clients expect these errors: they ignore one, and send the script after the other.
    const isExpected = this.decoded.name === 'CLIENT' || reply?.text().startsWith('NOSCRIPT ');
    const isRefused = this.hasFailed && (isLost || isExpected !== true);
    line.isTrouble = isRefused || isLate || (isLost && !line.isUnfinished);
    if (!line.isTrouble && (this.decoded.isRoutine === true || (isExpected === true && !isLost))) {
      line.text = '';
      return;
    }
    const outcome = this.isRequest ? this.outcome(to) : this.deliveryText();
    line.text = `${from} → ${to} ${text}${outcome}`;
    line.tag = `${reply?.name} ${reply?.text() === '0'}`;
    if (arrival === null) return;
    const replies = reply !== null && isLost ? `, and replies ${reply.text()}` : '';
    arrival.text = `${to} receives ${text} from ${from}, sent at ${ms(sentAt)}${replies}`;
    arrival.isTrouble = true;
  }

  private deliveryText(): string {
    if (this.hasArrived) return '';
    return this.line.isUnfinished === true ? ' (in flight)' : ' (not received)';
  }

  /** `: 200 ok`, `: no reply yet` */
  outcome(server: string): string {
    const { answeredAt, sentAt, failure } = this;
    const reply = this.reply?.text();
    if (answeredAt !== null) {
      const took = answeredAt - sentAt;
      return `: ${reply}${took < LATE_US ? '' : `, after ${ms(took)}`}`;
    }
    if (this.line.isUnfinished === true) {
      return reply === undefined ? ': no reply yet' : `: ${reply} (reply in flight)`;
    }
    const seen = `: ${failure ?? `no reply in ${ms(this.timeline.now - sentAt)}`}`;
    if (this.arrival !== null || this.decoded.name === 'Connect') return seen;
    if (!this.hasArrived) return `${seen} (${server} did not receive it)`;
    if (reply === undefined) return `${seen} (${server} received it and did not reply)`;
    return `${seen} (${server} handled it, but the reply was not received: ${reply})`;
  }
}
