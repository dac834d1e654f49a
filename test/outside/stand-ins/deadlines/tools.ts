/** What the programs share that measure the deadlines of a server. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';

export function show(name: string, value: unknown): void {
  console.log(JSON.stringify([name, value]));
}

export async function open(port: number, host = 'server'): Promise<Socket> {
  const socket = connect({ port, host, noDelay: true }).setEncoding('latin1');
  await once(socket, 'connect');
  return socket.on('error', () => {}).resume();
}

/** Sends Redis a command for each line, and returns the next chunk. A `~` is a space in a word. */
export async function ask(socket: Socket, lines: string): Promise<string> {
  const commands = lines.split('\n').map((line) => line.split(' '));
  const bulk = (word: string): string => `$${word.length}\r\n${word.replaceAll('~', ' ')}\r\n`;
  socket.write(commands.map((words) => `*${words.length}\r\n${words.map(bulk).join('')}`).join(''));
  const [reply] = (await once(socket, 'data')) as [string];
  return reply.trim().replaceAll('\r\n', ' ');
}

export async function msOf(work: Promise<unknown>): Promise<number> {
  const began = performance.now();
  await work;
  return Math.round(performance.now() - began);
}
