/** A Sentinel's connection to a server or to another Sentinel. */
import { connect, type Socket } from 'node:net';
import type { Reply } from '../redis/reply.ts';
import { ProtocolError, request } from '../redis/requests.ts';
import type { Address } from '../redis/settings.ts';
import { parseReply } from './replies.ts';

type OnReply = (reply: Reply) => void;

export class Connection {
  isOpen = false;
  isClosed = false;
  private readonly socket: Socket;
  private readonly waiting: (OnReply | undefined)[] = [];
  private text = '';

  constructor(address: Address, onOpen: () => void, onPush: OnReply) {
    const socket = connect({ host: address.host, port: address.port, noDelay: true });
    this.socket = socket;
    socket.on('connect', () => {
      this.isOpen = true;
      onOpen();
    });
    socket.on('data', (chunk) => {
      this.text += chunk.toString('latin1');
      try {
        this.read(onPush);
      } catch (error) {
        if (!(error instanceof ProtocolError)) throw error;
        this.close();
      }
    });
    // A close follows every error.
    socket.on('error', () => undefined);
    socket.on('close', () => this.close());
  }

  /** This machine's address, as the other side sees it. */
  get ownHost(): string {
    return this.socket.localAddress ?? '';
  }

  /** Does nothing unless the connection is open. */
  ask(command: readonly string[], onReply?: OnReply): void {
    if (!this.isOpen) return;
    this.waiting.push(onReply);
    this.socket.write(request(command), 'latin1');
  }

  /** The confirmation is a push, not a reply. */
  subscribe(channel: string): void {
    this.socket.write(request(['SUBSCRIBE', channel]), 'latin1');
  }

  close(): void {
    this.isOpen = false;
    this.isClosed = true;
    this.socket.destroy();
  }

  private read(onPush: OnReply): void {
    while (this.isOpen) {
      const parsed = parseReply(this.text);
      if (parsed === undefined) return;
      const take = this.text.startsWith('>') ? onPush : this.waiting.shift();
      this.text = this.text.slice(parsed.end);
      take?.(parsed.reply);
    }
  }
}
