/**
 * Plays a script with several servers and connections, and records what they reply. Its lines:
 *
 *     redis p option=value      starts server p; `sentinel` likewise; `$p` is its port from then on
 *     SIGTERM p, SIGKILL p      ends it; `start p` starts it again with its files
 *     relay x p                 a path to p; `x cut`, `x forget` and `x open` change it
 *     sleep 1000                milliseconds
 *     a@p GET k                 connection a to p asks, and waits for the reply
 *     a@p send BLPOP k 0        asks without waiting
 *     a@p next                  waits for a reply or a message; `a@p quiet` for 300 ms only
 *     a@p until pattern GET k   asks until the reply matches, and records the match
 */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isError } from '../../../sim/programs/stand-ins/redis/reply.ts';
import { request } from '../../../sim/programs/stand-ins/redis/requests.ts';
import { parseReply } from '../../../sim/programs/stand-ins/sentinel/replies.ts';
import type { Answered } from '../../programs/stand-ins/redis/record.ts';
import { freePort } from '../free-port.ts';
import type { Stop } from './real-redis.ts';
import { startRelay, type Relay, type Start } from './servers.ts';

/** Generous, because a busy machine must not change the record. */
const PATIENCE_MS = 45_000;

export class Line {
  private readonly socket: Socket;
  private text = '';

  constructor(socket: Socket) {
    this.socket = socket;
    socket.on('data', (bytes) => (this.text += bytes.toString('latin1'))).on('error', () => {});
  }

  /** Waits until the server listens. */
  static async open(port: number): Promise<Line> {
    for (let waited = 0; waited < PATIENCE_MS; waited += 20) {
      const socket = connect({ port, host: '127.0.0.1', noDelay: true });
      if (await once(socket, 'connect').then(Boolean, () => false)) return new Line(socket);
      await sleep(20);
    }
    throw new Error(`no server listens on port ${port}`);
  }

  send(words: readonly string[]): void {
    this.socket.write(request(words), 'latin1');
  }

  async next(ms = PATIENCE_MS): Promise<string> {
    for (const end = Date.now() + ms; Date.now() < end; await sleep(2)) {
      const parsed = parseReply(this.text);
      if (parsed !== undefined) {
        this.text = this.text.slice(parsed.end);
        return JSON.stringify(parsed.reply, (_key, one) => (isError(one) ? `-${one.text}` : one));
      }
      if (this.socket.destroyed) return 'closed';
    }
    return 'nothing';
  }

  /** A real server that loads its data refuses commands for a moment. */
  async ask(words: readonly string[]): Promise<string> {
    this.send(words);
    const reply = await this.next();
    return reply.startsWith('"-LOADING') ? this.ask(words) : reply;
  }

  close(): void {
    this.socket.destroy();
  }
}

export type Kinds = Readonly<Record<'redis' | 'sentinel', Start>>;

class Stage {
  readonly folder = mkdtempSync(join(tmpdir(), 'redis-play-'));
  readonly ports = new Map<string, number>();
  private readonly kinds: Kinds;
  private readonly starts = new Map<string, () => Promise<void>>();
  private readonly stops = new Map<string, Stop>();
  private readonly relays = new Map<string, Relay>();
  private readonly lines = new Map<string, Line>();

  constructor(kinds: Kinds) {
    this.kinds = kinds;
  }

  async take([first = '', name = '', ...rest]: readonly string[]): Promise<string> {
    const relay = this.relays.get(first);
    if (first.includes('@')) return this.talk(first, name, rest);
    if (first === 'redis' || first === 'sentinel') await this.add(first, name, rest);
    else if (first === 'start') await this.starts.get(name)?.();
    else if (first === 'SIGTERM' || first === 'SIGKILL') await this.stop(name, first);
    else if (first === 'sleep') await sleep(Number(name));
    else if (first === 'relay') {
      this.ports.set(name, await freePort());
      this.relays.set(name, startRelay(this.portOf(name), this.portOf(rest[0] ?? '')));
    } else if (relay !== undefined) relay.mode = name as Relay['mode'];
    else throw new Error(`unknown script command: ${first}`);
    return '';
  }

  portOf(name: string): number {
    const port = this.ports.get(name);
    if (port === undefined) throw new Error(`a script has no server ${name}`);
    return port;
  }

  async close(): Promise<void> {
    for (const line of this.lines.values()) line.close();
    for (const name of this.stops.keys()) await this.stop(name, 'SIGKILL');
    for (const relay of this.relays.values()) await relay.close();
    rmSync(this.folder, { recursive: true });
  }

  private async add(kind: keyof Kinds, name: string, words: readonly string[]): Promise<void> {
    const given = words.map((word) => {
      const [option = '', value = ''] = word.split('=');
      return [option, /^\d+$/.test(value) ? Number(value) : value] as const;
    });
    const options = { port: await freePort(), directory: join(this.folder, name) };
    mkdirSync(options.directory);
    this.ports.set(name, options.port);
    const start = async () => {
      this.stops.set(name, await this.kinds[kind]({ ...options, ...Object.fromEntries(given) }));
      (await Line.open(options.port)).close();
    };
    this.starts.set(name, start);
    await start();
  }

  private async stop(name: string, signal: Parameters<Stop>[0]): Promise<void> {
    await this.stops.get(name)?.(signal);
    this.stops.delete(name);
  }

  private async talk(who: string, verb: string, words: readonly string[]): Promise<string> {
    const line = this.lines.get(who) ?? (await Line.open(this.portOf(who.split('@')[1] ?? '')));
    this.lines.set(who, line);
    if (verb === 'next') return line.next();
    if (verb === 'quiet') return line.next(300);
    if (verb === 'send') {
      line.send(words);
      return sleep(100, '');
    }
    if (verb !== 'until') return line.ask([verb, ...words]);
    const [pattern = '', ...command] = words;
    for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await sleep(50)) {
      const reply = await line.ask(command);
      const match = new RegExp(pattern).exec(reply);
      if (match !== null) return match[0];
      // Sentinel closes the connections of a server that it reconfigures.
      if (reply === 'closed' && this.lines.delete(who)) return this.talk(who, verb, words);
    }
    throw new Error(`${who} never got ${pattern} for ${command.join(' ')}`);
  }
}

export async function play(kinds: Kinds, script: readonly Answered[]): Promise<Answered[]> {
  const stage = new Stage(kinds);
  const answered: Answered[] = [];
  try {
    for (const [line] of script) {
      const text = line.replace(/\$(\w+)/g, (_all, name: string) => String(stage.portOf(name)));
      let answer = await stage.take(text.split(' ').map((word) => word.replaceAll('␣', ' ')));
      for (const [name, port] of stage.ports)
        answer = answer.replaceAll(`${port}`, () => `$${name}`);
      answered.push([line, answer]);
    }
    return answered;
  } finally {
    await stage.close();
  }
}
