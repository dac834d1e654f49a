/**
 * Asynchronous replication. A replica holds a prefix of its primary's steps. Promotion runs crash
 * recovery on that prefix, so commits that had not reached the replica are lost.
 */
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { parametersOf, startupMessage } from '../greeting.ts';
import { encode, MessageReader } from '../messages.ts';
import { StepLog } from './step-log.ts';

export interface Primary {
  readonly host: string;
  readonly port: number;
  /** The replica promotes itself when it has received nothing for this long. */
  readonly silenceMs: number;
}

const [POSITION, LAST, HEARTBEAT] = ['schism.position', 'schism.last', 'schism.heartbeat_ms'];
const LONGEST_LAG_MS = 50;
/** The protocol's CopyData message. Here it carries steps, one per line. */
const COPY_DATA = 'd';

/** The start of a step has its time and its seed. */
const markAt = (log: StepLog, position: number) => log.steps[position - 1]?.slice(0, 64) ?? '-';

export const isReplica = (greeting: Buffer): boolean => parametersOf(greeting).has(POSITION);

/** The primary's side: sends synced steps after a random lag, and heartbeats. */
export function feedReplica(socket: Socket, greeting: Buffer, log: StepLog): void {
  const parameters = parametersOf(greeting);
  let sent = Number(parameters.get(POSITION));
  // An empty machine has replaced the primary, so the replica has another history.
  if (markAt(log, sent) !== parameters.get(LAST)) return void socket.destroy();
  const send = (end: number) => {
    if (socket.writable)
      socket.write(encode(COPY_DATA, Buffer.from(log.steps.slice(sent, end).join('\n'))));
    sent = Math.max(sent, end);
  };
  const onAppend = () => void setTimeout(send, Math.random() * LONGEST_LAG_MS, log.steps.length);
  const heartbeat = setInterval(() => send(sent), Number(parameters.get(HEARTBEAT)));
  log.listeners.add(onAppend);
  socket.on('close', () => {
    clearInterval(heartbeat);
    log.listeners.delete(onAppend);
  });
  send(log.steps.length);
}

/** The replica's side: follows the primary until it is silent. A promotion survives restarts. */
export function standBy(
  { host, port, silenceMs }: Primary,
  directory: string,
  log: StepLog,
  onPromoted: () => void,
): void {
  const promotions = new StepLog(join(directory, 'promoted'));
  if (promotions.steps.length > 0) return onPromoted();
  const heartbeatMs = Math.ceil(silenceMs / 4);
  let socket: Socket;
  const follow = () => {
    const reader = new MessageReader();
    socket = connect(port, host).on('error', () => undefined);
    const parameters = {
      [POSITION]: String(log.steps.length),
      [LAST]: markAt(log, log.steps.length),
      [HEARTBEAT]: String(heartbeatMs),
    };
    socket.write(startupMessage(Object.entries(parameters)));
    socket.on('data', (chunk: Buffer) => {
      silence.refresh();
      for (const { body } of reader.read(chunk)) {
        if (body.length > 0) log.append(body.toString().split('\n'));
      }
    });
  };
  const retries = setInterval(() => socket.destroyed && follow(), heartbeatMs);
  const silence = setTimeout(() => {
    clearInterval(retries);
    socket.destroy();
    promotions.append([new Date().toISOString()]);
    console.log(`promoted to primary, because ${host} was silent for ${silenceMs} ms`);
    onPromoted();
  }, silenceMs);
  follow();
}
