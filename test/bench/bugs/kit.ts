/** What the benchmark's programs share: JSON over HTTP and TCP, retries and a state file. */
import { closeSync, existsSync, fsyncSync, openSync, readFileSync } from 'node:fs';
import { renameSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { Socket } from 'node:net';
import { json } from 'node:stream/consumers';

const role = process.argv[2] ?? '';
/** Set by the stress test, where all programs share the loopback interface. */
const ports = JSON.parse(process.env['PORTS'] ?? '{}') as Record<string, number>;

export function address(name = role): { host: string; port: number } {
  const port = ports[name];
  return port === undefined ? { host: name, port: 80 } : { host: '127.0.0.1', port };
}

/** One file holds all programs of a pair; the first argument selects one. */
export function start(programs: Record<string, () => unknown>): void {
  programs[role]?.();
}

export const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));
export const between = (min: number, max: number) => min + Math.floor(Math.random() * (max - min));

/** Routes take and return JSON; one that throws answers 500. */
export function serve(routes: Record<string, (body: never) => unknown>): Server {
  const server = createServer((request, response) => {
    json(request)
      .then((body) => routes[request.url?.slice(1) ?? '']?.(body as never))
      .then((result) => response.end(JSON.stringify(result ?? null)))
      .catch(() => response.writeHead(500).end());
  });
  return role in ports ? server.listen(address()) : server.listen(80);
}

/** `call('payments/charge', { order })`; rejects on a timeout and on an error status. */
export async function call<T>(target: string, body: object = {}, timeoutMs = 1000): Promise<T> {
  const [name, route] = target.split('/');
  const { host, port } = address(name);
  const response = await fetch(`http://${host}:${port}/${route}`, {
    method: 'POST',
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(timeoutMs),
  });
  if (!response.ok) throw new Error(`${target} answered ${response.status}`);
  return (await response.json()) as T;
}

export async function retry<T>(attempt: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await attempt();
    } catch {
      await sleep(200);
    }
  }
}

/** Runs `step` about every `ms`, with jitter. A failed round is skipped. */
export async function every(ms: number, step: (round: number) => unknown, rounds = Infinity) {
  for (let round = 1; round <= rounds; round++) {
    await sleep(between(ms * 0.75, ms * 1.25));
    try {
      await step(round);
    } catch {
      // The next round tries again.
    }
  }
}

export function load<T>(file: string, initial: T): T {
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as T) : initial;
}

/** Atomic and durable. */
export function save(file: string, value: unknown): void {
  writeFileSync(`${file}.tmp`, JSON.stringify(value), { flush: true });
  renameSync(`${file}.tmp`, file);
  syncDirectory();
}

/** Makes the names in the working directory durable. */
export function syncDirectory(): void {
  const directory = openSync('.', 'r');
  fsyncSync(directory);
  closeSync(directory);
}

export const sendLine = (socket: Socket, text: string | number) => socket.write(`${text}\n`);

/** Errors are ignored, because `close` follows each of them. */
export function onLine(socket: Socket, handle: (line: string) => void): void {
  let rest = '';
  socket.on('error', () => {});
  socket.on('data', (chunk) => {
    const lines = (rest + chunk.toString()).split('\n');
    rest = lines.pop() ?? '';
    lines.forEach(handle);
  });
}
