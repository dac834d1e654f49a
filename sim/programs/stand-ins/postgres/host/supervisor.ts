/** Starts the supervisor (native/supervisor.c), and exchanges commands with it synchronously. */
import { execFileSync, spawn } from 'node:child_process';
import { chownSync, closeSync, mkdtempSync, openSync, readFileSync, readSync } from 'node:fs';
import { rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import type { Outcome, Output } from '../../../node/bridge.ts';
import { compiledLibrary, ServerError } from './cache.ts';

/** In the order of native/clients.h. */
const COMMANDS = [
  'load',
  'boot',
  'shut down',
  'freeze',
  'reset',
  'open',
  'bytes',
  'close',
  'wake',
] as const;
const REPLIES = ['data', 'closed', 'blocked', 'done', 'failed', 'endless'] as const;
const REPLY_HEAD = 12;

/** Processor time for one request, before it counts as endless. */
export const limits = { cpuMs: 10_000 };

/** Postgres refuses to run as root; 65534 is `nobody`. */
export const serverUser = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : null;

export interface Command {
  readonly kind: (typeof COMMANDS)[number];
  /** For `boot`, 1 means that this server is going to be frozen. */
  readonly connection?: number;
  readonly wall: number;
  readonly steady: number;
  readonly seed: number;
  /** How often the request may pause in virtual time. */
  readonly pauses?: number;
  readonly bytes?: string;
}

const running = new Set<Supervisor>();
process.on('exit', () => running.forEach((one) => one.close()));

export class Supervisor {
  /** Private, and the working directory of the server. It is removed when the supervisor ends. */
  readonly folder: string;
  private readonly commands: number;
  private readonly replies: number;
  private readonly space = Buffer.alloc(1 << 17);
  private unread: Buffer = Buffer.alloc(0);

  constructor(program: string, args: readonly string[]) {
    const library = compiledLibrary();
    this.folder = mkdtempSync(join(tmpdir(), 'schism-postgres-'));
    const inFolder = (name: string, flags: string) => openSync(join(this.folder, name), flags);
    // Node's own pipes cannot be read synchronously. A FIFO opens at once only with `r+`.
    execFileSync('mkfifo', ['commands', 'replies'], { cwd: this.folder });
    const held = [inFolder('commands', 'r+'), inFolder('replies', 'r+')];
    this.commands = inFolder('commands', 'w');
    this.replies = inFolder('replies', 'r');
    const log = inFolder('log', 'a');
    // Through a descriptor, a user who cannot enter its parent folders can still read the cache.
    const cache = openSync(dirname(library), 'r');
    const passed = [inFolder('commands', 'r'), inFolder('replies', 'w'), cache];
    if (serverUser !== null) chownSync(this.folder, serverUser.uid, serverUser.gid);
    const env = { LD_PRELOAD: `/proc/self/fd/5/${basename(library)}` };
    // Detached, it survives Ctrl-C long enough to clean up.
    const how = { cwd: this.folder, env, detached: true };
    const child = spawn(program, args, { ...how, stdio: ['ignore', log, log, ...passed] });
    child.on('error', () => undefined).unref();
    for (const descriptor of [...held, ...passed, log]) closeSync(descriptor);
    running.add(this);
    if (child.pid !== undefined) return;
    this.close();
    throw new ServerError(`cannot start ${program}: reinstall Postgres`);
  }

  /** Throws a `ServerError` if the server fails; it cannot be used afterwards. */
  send({ kind, connection = 0, wall, steady, seed, pauses = 0, bytes = '' }: Command): Outcome {
    const numbers = [COMMANDS.indexOf(kind), connection, wall, steady, seed, pauses, limits.cpuMs];
    const head = Buffer.from(Float64Array.of(...numbers, bytes.length).buffer);
    const message = Buffer.concat([head, Buffer.from(bytes, 'latin1')]);
    try {
      for (let at = 0; at < message.length;) at += writeSync(this.commands, message, at);
    } catch {
      throw this.failure('its supervisor has ended');
    }
    return this.receive();
  }

  /** Waits until all processes and the folder are gone. */
  close(): void {
    if (!running.delete(this)) return;
    closeSync(this.commands);
    while (readSync(this.replies, this.space) > 0) continue;
    closeSync(this.replies);
    rmSync(this.folder, { recursive: true, force: true });
  }

  private receive(): Outcome {
    const outputs: Output[] = [];
    for (;;) {
      const head = this.read(REPLY_HEAD);
      const [kind, connection] = [REPLIES[head.readInt32LE(0)], head.readInt32LE(4)];
      const body = this.read(head.readInt32LE(8));
      const last = outputs.at(-1);
      if (kind === 'data') {
        // Merge adjacent data, so that the kernel's chunk boundaries do not affect the run.
        const isMore = last?.kind === 'data' && last.connection === connection;
        const bytes = (isMore ? last.bytes : '') + body.toString('latin1');
        outputs[outputs.length - Number(isMore)] = { kind, connection, bytes };
      } else if (kind === 'closed') outputs.push({ kind, connection });
      else if (kind === 'blocked') {
        const by = Array.from({ length: body.length / 4 }, (_, i) => body.readInt32LE(4 * i));
        outputs.push({ kind, connection, by });
      } else if (kind === 'done') {
        return { outputs, wakeAt: body.readDoubleLE(0), hasSynced: body.readDoubleLE(8) === 1 };
      } else if (kind === 'endless') throw new EndlessRequest(connection);
      else throw this.failure(body.toString());
    }
  }

  private read(size: number): Buffer {
    while (this.unread.length < size) {
      const count = readSync(this.replies, this.space);
      if (count === 0) throw this.failure('its supervisor has ended');
      this.unread = Buffer.concat([this.unread, this.space.subarray(0, count)]);
    }
    const bytes = this.unread.subarray(0, size);
    this.unread = this.unread.subarray(size);
    return bytes;
  }

  private failure(what: string): ServerError {
    let log = '';
    try {
      log = readFileSync(join(this.folder, 'log'), 'utf8').trim();
    } catch {
      // The supervisor has removed it.
    }
    const last = log === '' ? '' : ` (${log.split('\n').slice(-2).join(' ')})`;
    return new ServerError(`the real server failed: ${what}${last}`);
  }
}

export class EndlessRequest extends ServerError {
  readonly connection: number;

  constructor(connection: number) {
    super(
      `a statement was stopped at the limit of ${limits.cpuMs / 1000} s of processor time or ` +
        '64 MB of results',
    );
    this.connection = connection;
  }
}
