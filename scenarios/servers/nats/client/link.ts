/**
 * A connection to one server. The package `nats` is not used, because the judge has to know of
 * every request and of the server that got it: nothing here retries, buffers or fails over.
 */
import { connect, type Socket } from 'node:net';

export interface Frame {
  readonly subject: string;
  readonly replyTo: string;
  /** The status and the headers, as they were sent. */
  readonly head: string;
  /** 0 for an ordinary message. */
  readonly status: number;
  readonly body: string;
}

export type Headers = Readonly<Record<string, string | number | undefined>>;

/** The status of a request that reached no subscriber, and so had no effect. */
export const NO_RESPONDERS = 503;
export const TIMEOUT_MS = 1500;
const RECONNECT_MS = 200;
const HELLO = 'CONNECT {"verbose":false,"protocol":1,"headers":true,"no_responders":true}';

export class Link {
  /** How often any link has been opened or lost. */
  static connections = 0;
  readonly host: string;
  /** 10 for NATS 2.10, and 0 until the server has said it. */
  minor = 0;
  private socket: Socket | null = null;
  private unread = '';
  private inboxes = 0;
  /** By the number of their inbox. Null tells them that the connection is lost. */
  private readonly listeners = new Map<string, (frame: Frame | null) => void>();

  constructor(host: string) {
    this.host = host;
    this.open();
  }

  get isUp(): boolean {
    return this.socket !== null;
  }

  /** Only a connection that sends something learns of a power cut. */
  ping(): void {
    this.write('PING');
  }

  publish(subject: string, body: string, headers: Headers = {}, replyTo = ''): void {
    const lines = Object.entries(headers)
      .map(([name, value]) => (value === undefined ? '' : `${name}: ${value}\r\n`))
      .join('');
    const head = lines && `NATS/1.0\r\n${lines}\r\n`;
    const to = replyTo ? `${subject} ${replyTo}` : subject;
    const command = head ? `HPUB ${to} ${head.length}` : `PUB ${to}`;
    this.write(`${command} ${head.length + body.length}\r\n${head}${body}`);
  }

  /** Undefined if no reply comes in time. */
  async request(subject: string, body = '', headers: Headers = {}): Promise<Frame | undefined> {
    if (!this.isUp) return { subject, replyTo: '', head: '', status: NO_RESPONDERS, body: '' };
    const inbox = String(++this.inboxes);
    this.publish(subject, body, headers, `_INBOX.${this.host}.${inbox}`);
    return (await this.listen(inbox, () => true, TIMEOUT_MS))[0];
  }

  /** Deliveries keep the subject of their message, so they need a subscription of their own. */
  async collect(
    start: (inbox: string) => void,
    isLast: (frame: Frame, count: number) => boolean,
    forMs = TIMEOUT_MS,
  ): Promise<Frame[]> {
    const inbox = String(++this.inboxes);
    const subject = `_INBOX.${this.host}-${inbox}`;
    this.write(`SUB ${subject} ${inbox}`);
    start(subject);
    const frames = await this.listen(inbox, isLast, forMs);
    this.write(`UNSUB ${inbox}`);
    return frames;
  }

  private listen(
    inbox: string,
    isLast: (frame: Frame, count: number) => boolean,
    forMs: number,
  ): Promise<Frame[]> {
    return new Promise((resolve) => {
      const frames: Frame[] = [];
      const listener = (frame: Frame | null) => {
        if (frame !== null && !isLast(frame, frames.push(frame))) return;
        clearTimeout(timer);
        this.listeners.delete(inbox);
        resolve(frames);
      };
      const timer = setTimeout(listener, forMs, null);
      this.listeners.set(inbox, listener);
    });
  }

  private write(line: string): void {
    this.socket?.write(`${line}\r\n`, 'latin1');
  }

  private open(): void {
    const socket = connect({ host: this.host, port: 4222, noDelay: true });
    const timer = setTimeout(() => socket.destroy(), TIMEOUT_MS);
    socket.once('data', () => {
      clearTimeout(timer);
      Link.connections++;
      [this.socket, this.unread] = [socket, ''];
      this.write(`${HELLO}\r\nSUB _INBOX.${this.host}.* 0`);
    });
    socket.on('data', (bytes: Buffer) => this.read(bytes.toString('latin1')));
    socket.on('error', () => {});
    socket.on('close', () => {
      clearTimeout(timer);
      if (this.isUp) Link.connections++;
      this.socket = null;
      for (const listener of this.listeners.values()) listener(null);
      setTimeout(() => this.open(), RECONNECT_MS);
    });
  }

  private read(data: string): void {
    this.unread += data;
    for (let end; (end = this.unread.indexOf('\r\n')) >= 0;) {
      const line = this.unread.slice(0, end);
      const [verb, subject = '', sid = '', ...rest] = line.split(/ +/);
      if (verb === 'PING') this.write('PONG');
      if (verb === 'INFO') this.minor = Number(/"version":"2\.(\d+)/.exec(line)?.[1]);
      if (verb === 'MSG' || verb === 'HMSG') {
        const start = end + 2;
        end = start + Number(rest.pop());
        if (this.unread.length < end + 2) return;
        const split = start + (verb === 'HMSG' ? Number(rest.pop()) : 0);
        const [head, body] = [this.unread.slice(start, split), this.unread.slice(split, end)];
        const status = Number(/^NATS\/1.0 (\d+)/.exec(head)?.[1] ?? 0);
        const inbox = sid === '0' ? subject.slice(subject.lastIndexOf('.') + 1) : sid;
        this.listeners.get(inbox)?.({ subject, replyTo: rest[0] ?? '', head, status, body });
      }
      this.unread = this.unread.slice(end + 2);
    }
  }
}
