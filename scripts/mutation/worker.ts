/** One process of vitest in the sandbox. It starts on demand, and again after a hang or a crash. */
import { spawn, type ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { openSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Failure, Reply, Request, TestPlace, TrialResult } from './messages.ts';

const START_LIMIT_MS = 60_000;
/** Wall time for each unit of a test's processor time, since the host may be busy. */
const WALL_FACTOR = 3;
const VITEST = ['node_modules/vitest/vitest.mjs', 'run', '-c', 'scripts/mutation/vitest.config.ts'];

interface Connection {
  readonly socket: Socket;
  readonly lines: AsyncIterator<string>;
}

export class Worker {
  private readonly sandbox: string;
  private readonly log: number;
  private child: ChildProcess | null = null;
  private connection: Connection | null = null;

  constructor(sandbox: string) {
    this.sandbox = sandbox;
    this.log = openSync(join(sandbox, '../vitest.log'), 'a');
    process.on('exit', () => this.stop());
  }

  async ask(request: Request): Promise<TrialResult> {
    this.connection ??= await this.start();
    const { socket, lines } = this.connection;
    const trial = 'load' in request ? null : request;
    let place: TestPlace = { index: trial?.first ?? 0, name: null };
    let kind: Failure['kind'] = 'crashed';
    socket.write(`${JSON.stringify(request)}\n`);
    for (;;) {
      const limitMs = trial && place.name !== null ? WALL_FACTOR * trial.limitMs : START_LIMIT_MS;
      const watchdog = setTimeout(() => {
        kind = 'timeout';
        this.stop();
      }, limitMs);
      const line = await lines.next().catch(() => null);
      clearTimeout(watchdog);
      if (line === null || line.done) break;
      const reply = JSON.parse(line.value) as Reply;
      if (!('started' in reply)) return reply;
      place = reply.started;
    }
    this.stop();
    return { failure: { ...place, kind, message: 'the worker ended' }, reached: [], ms: 0 };
  }

  /** Also ends the processes that tests have started. */
  stop(): void {
    if (this.child?.pid && this.child.exitCode === null) process.kill(-this.child.pid, 'SIGKILL');
    this.child = null;
    this.connection = null;
  }

  private async start(): Promise<Connection> {
    const path = join(tmpdir(), `schism-${randomUUID()}`);
    const server = createServer().listen(path);
    this.child = spawn(process.execPath, VITEST, {
      cwd: this.sandbox,
      env: { ...process.env, SCHISM_MUTATION_SOCKET: path },
      stdio: ['ignore', this.log, this.log],
      detached: true,
    });
    const signal = AbortSignal.timeout(START_LIMIT_MS);
    const [socket] = (await once(server, 'connection', { signal })) as [Socket];
    server.close();
    return { socket, lines: createInterface(socket)[Symbol.asyncIterator]() };
  }
}
