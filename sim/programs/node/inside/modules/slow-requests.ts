/** `headersTimeout` and `requestTimeout` in virtual time. Node's own check reads the real clock. */
import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { running } from '../../runtime.ts';
import type { Timer } from '../timer-queue.ts';
import { coded } from '../wrong-argument.ts';

/** Node removes the parser when the connection closes or is upgraded. */
type Connection = Duplex & { parser?: { incoming: IncomingMessage | null } | null };
type CheckedServer = Server & { connectionsCheckingInterval: number };

/** Checks a connection at the server's interval, but only while a request is incomplete. */
export function watchSlowRequests(server: Server, socket: Connection): void {
  const { connectionsCheckingInterval: intervalMs } = server as CheckedServer;
  let timer: Timer | null = null;
  let completed: IncomingMessage | null = null;
  const incoming = () => socket.parser?.incoming ?? null;
  const wait = (waitedMs: number): void => {
    timer = running().timers.set(() => check(waitedMs + intervalMs), intervalMs);
    timer.unref();
  };
  const stop = (): void => {
    timer?.close();
    timer = null;
  };
  const check = (waitedMs: number): void => {
    const hasHeaders = incoming() !== null && incoming() !== completed;
    const limits = [server.requestTimeout, hasHeaders ? 0 : server.headersTimeout];
    if (!limits.some((limit) => limit > 0 && waitedMs >= limit)) return wait(waitedMs);
    socket.emit('error', coded('ERR_HTTP_REQUEST_TIMEOUT', 'Request timeout'));
  };
  // This listener runs after Node's, which has parsed the chunk.
  const onData = (): void => {
    const request = incoming();
    if (!socket.parser) {
      socket.off('data', onData);
      stop();
    } else if (request?.complete === true && request !== completed) {
      completed = request;
      stop();
    } else if (timer === null) wait(0);
  };
  socket.on('data', onData).on('close', stop);
  wait(0);
}
