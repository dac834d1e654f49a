/** One message between two programs, its outcome, and its story line. */
import { ms } from '../../faults/index.ts';
import type { DecodedMessage } from '../wire/index.ts';
import { LATE_US, type Instant, type Line, type Timeline } from './timeline.ts';

/**
 * In a hang, a shorter wait at the end of the run counts as one iteration of a loop, not as stuck.
 */
export const STUCK_US = 1_000_000;

export class Exchange {
  readonly from: number;
  readonly to: number;
  readonly line: Line;
  decoded: DecodedMessage;
  readonly sentAt: number;
  /** What the server replied, whether or not the client got it. */
  reply: DecodedMessage | null = null;
  /**
   * The indexes of the events in which it was sent, its pieces arrived, the reply was sent, and
   * that arrived.
   */
  readonly events: {
    readonly sent: number;
    readonly arrived: number[];
    replied?: number;
    answered?: number;
  };
  /** The pieces of it and of its reply that have been sent and not received. */
  piecesDue = 1;
  /** A later request was sent before its reply came, so that one precedes its retry. */
  isOvertaken = false;
  /** It is a MULTI or a queued command of Redis, and its EXEC has been sent. */
  isInTransaction = false;
  /** For that EXEC: the commands that it runs. */
  queued: readonly DecodedMessage[] | null = null;
  private readonly timeline: Timeline;
  private hasArrived = false;
  /** The line of a late arrival. */
  private arrival: Line | null = null;
  /** The line of a reply that comes long after its request. */
  private lateReply: Line | null = null;
  /** When it was sent, if that is worth saying. */
  private age = '';
  private answeredAt: number | null = null;
  private isHalfAnswered = false;
  private failure: string | null = null;

  constructor(
    timeline: Timeline,
    from: number,
    to: number,
    decoded: DecodedMessage,
    sent: Instant,
  ) {
    this.timeline = timeline;
    this.from = from;
    this.to = to;
    this.decoded = decoded;
    this.sentAt = timeline.now;
    this.events = { sent: timeline.event, arrived: [] };
    const text = decoded.isRoutine === true ? '' : decoded.name;
    // What an SQL statement sees depends on when the server gets it.
    const prefersSending = this.isRequest && decoded.statement === undefined;
    this.line = timeline.add('message', [from, to], text, { ...sent, sent, prefersSending });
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
  /** Whether it or its reply has arrived only in part. */
  get isCut(): boolean {
    const last = this.isAnswered ? this.reply : this.hasArrived ? this.decoded : null;
    return (
      last !== null &&
      (last.isPartial?.() === true ||
        (this.piecesDue > 0 && (this.isAnswered || this.reply === null)))
    );
  }
  get hasFailed(): boolean {
    return this.answeredAt === null ? this.failure !== null : this.reply?.isError === true;
  }

  /** A command of a transaction keeps its own line only if Redis has not queued it. */
  private get isToldByExec(): boolean {
    const usual = this.decoded.name === 'MULTI' ? 'OK' : 'QUEUED';
    return this.isInTransaction && (this.reply?.text() ?? usual) === usual;
  }

  /** It has arrived, or a further piece of it. */
  arrive(): void {
    const { timeline, line, from, to, decoded, hasArrived } = this;
    this.hasArrived = true;
    this.piecesDue--;
    this.events.arrived.push(timeline.event);
    if (!this.isRequest && decoded.isRoutine !== true) {
      this.age = timeline.deliver(line);
      return;
    }
    line.inputs.push(timeline.event);
    if (decoded.isRoutine === true) return;
    const isLate = timeline.now - this.sentAt >= LATE_US || this.failure !== null;
    if (!hasArrived && isLate && decoded.statement === undefined) {
      this.arrival = timeline.add('message', [to, from], decoded.name, { request: line });
      line.isSingle = true;
    } else if (this.arrival === null) {
      line.arrived = timeline.instant();
      if (line.prefersSending && timeline.isOutdated(line))
        this.age = ` (sent at ${ms(this.sentAt)})`;
    }
    this.arrival?.inputs.push(timeline.event);
  }
  /** The reply has arrived, or a further piece of it. */
  answer(): void {
    const { timeline, line, from, to, decoded } = this;
    this.piecesDue--;
    this.answeredAt = timeline.now;
    this.events.answered = timeline.event;
    line.answered = timeline.instant();
    line.inputs.push(timeline.event);
    if (decoded.isRoutine === true || decoded.statement !== undefined) return;
    if (timeline.isOutdated(line) || timeline.now - (this.arrival ?? line).at >= LATE_US) {
      this.lateReply = timeline.add('message', [from, to], '');
    }
  }
  /** The first reason counts: a client that gave up does not see the reset that follows. */
  fail(reason: string): void {
    if (this.isAnswered && this.isCut) this.takeBackAnswer();
    if (this.isOpen) this.failure = reason;
  }
  /** The rest of the reply will not come, and a part of it is no answer. */
  private takeBackAnswer(): void {
    this.isHalfAnswered = true;
    this.answeredAt = null;
    this.lateReply = null;
    delete this.line.answered;
  }

  /** Writes its lines, now that the outcome is known. */
  write(isHang: boolean): void {
    const isSilent = this.timeline.now - (this.answeredAt ?? Infinity) >= STUCK_US;
    if (isSilent && this.isCut) this.takeBackAnswer();
    const { timeline, line, arrival, lateReply, reply, sentAt } = this;
    if (this.isToldByExec) {
      line.text = '';
      if (arrival !== null) arrival.text = '';
      return;
    }
    const text = this.decoded.text();
    const [from, to] = [timeline.name(this.from), timeline.name(this.to)];
    const isWaiting = this.isRequest ? this.isOpen : this.isOpen && !this.hasArrived;
    line.isUnfinished = isWaiting && timeline.now - sentAt < (isHang ? STUCK_US : LATE_US);
    const isLost = this.isRequest ? this.answeredAt === null : !this.hasArrived;
    const isLate = (this.answeredAt ?? (this.isRequest ? sentAt : line.at)) - sentAt >= LATE_US;
    // Redis clients expect these errors: they ignore one, and send the script after the other.
    const isExpected = this.decoded.name === 'CLIENT' || reply?.text().startsWith('NOSCRIPT ');
    const isReordered = this.isOvertaken && this.decoded.name !== 'CLIENT';
    const isRefused = this.hasFailed && (isLost || isExpected !== true);
    line.hasFailed = isRefused && !/^4\d\d$/.test(reply?.name ?? '');
    line.isUnreceived = !this.isRequest && isLost;
    line.saysAnswered = isLate;
    const isSlow = isLate || (isLost && !line.isUnfinished);
    line.isTrouble = isRefused || (isSlow && !(timeline.hasSlowNodes && this.decoded.isRoutine));
    const isRoutine = this.decoded.isRoutine || (isExpected && !isLost && !isReordered);
    if (!line.isTrouble && isRoutine === true) {
      line.text = '';
      return;
    }
    // An outdated request is worth noting only if it changes something.
    const isChange = (event: number) =>
      event !== this.events.answered && timeline.changes.has(event);
    const age = line.at > sentAt && line.inputs.some(isChange) ? this.age : '';
    const outcome = this.isRequest ? `${this.outcome(to)}${age}` : this.deliveryText();
    const quotes = reply === null ? [text] : [text, reply.text()];
    const tag = `${reply?.name} ${reply?.text() === '0'} ${isLost} ${this.hasArrived}`;
    Object.assign(line, { sender: from, quotes, tag });
    line.text = `${text}${outcome}${this.isCut ? ' (incomplete)' : ''}`;
    line.isStale ||= age !== '';
    line.saysSent ||= age !== '';
    // The line of the request is far above the change that its reply makes.
    if (lateReply !== null && timeline.changes.has(lateReply.event)) {
      const request = `${text}, sent at ${ms(sentAt)}`;
      Object.assign(lateReply, { quotes, tag: 'reply', isStale: true, inputs: [lateReply.event] });
      line.saysAnswered = true;
      lateReply.text = `${from} receives the reply of ${to} to ${request}: ${reply?.text()}`;
    }
    if (arrival === null) return;
    const replies = reply !== null && isLost ? `, and replies ${reply.text()}` : '';
    Object.assign(arrival, { quotes, tag: `arrival ${tag}`, isStale: true, isTrouble: true });
    arrival.text = `${to} receives ${text} from ${from}, sent at ${ms(sentAt)}${replies}`;
  }

  private deliveryText(): string {
    if (this.hasArrived) return this.age;
    return this.line.isUnfinished === true ? ' (in flight)' : ' (not received)';
  }

  /** Why its sender has no reply. */
  failureText(): string {
    return this.failure ?? `no reply in ${ms(this.timeline.now - this.sentAt)}`;
  }

  /** `: 200 ok`, `: no reply yet` */
  outcome(server: string): string {
    const { answeredAt, sentAt } = this;
    const reply = this.reply?.text();
    if (answeredAt !== null) {
      const took = answeredAt - sentAt;
      return `: ${reply}${took < LATE_US ? '' : `, after ${ms(took)}`}`;
    }
    if (this.line.isUnfinished === true) {
      return reply === undefined ? ': no reply yet' : `: ${reply} (reply in flight)`;
    }
    const seen = `: ${this.failureText()}`;
    if (this.isHalfAnswered) return `${seen} (only part of the reply arrived: ${reply})`;
    if (this.arrival !== null || this.decoded.name === 'Connect') return seen;
    if (!this.hasArrived) return `${seen} (${server} did not receive it)`;
    if (this.isCut) return seen;
    if (reply === undefined) return `${seen} (${server} received it and did not reply)`;
    return `${seen} (${server} handled it, but the reply was not received: ${reply})`;
  }
}
