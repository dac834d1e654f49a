/** The append-only file: every write in its order, so that a restart finds it again. */
import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  truncateSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { obey, silentClient } from './obedience.ts';
import { ProtocolError, request, Requests } from './requests.ts';
import type { Server } from './server.ts';
import type { Listener } from './listener.ts';

const name = 'appendonly.aof';
const syncMs = 1000;

export class AppendOnlyFile implements Listener {
  private readonly file: number;
  private readonly syncsAlways: boolean;
  private pending = '';
  private selected: number | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;

  /** Carries out what the file has, and goes on writing behind it. */
  constructor(server: Server) {
    const { directory, append_only } = server.settings;
    this.syncsAlways = append_only === 'always';
    mkdirSync(directory, { recursive: true });
    const path = join(directory, name);
    if (existsSync(path)) restore(server, path);
    this.file = openSync(path, 'a');
  }

  record(database: number, commands: readonly (readonly string[])[]): void {
    if (database !== this.selected) this.pending += request(['SELECT', String(database)]);
    this.selected = database;
    for (const command of commands) this.pending += request(command);
  }

  /** What a client is told has been written; whether it is also safe, the settings say. */
  beforeAnswers(): void {
    if (this.pending === '') return;
    writeSync(this.file, this.pending, null, 'latin1');
    this.pending = '';
    if (this.syncsAlways) fsyncSync(this.file);
    else {
      this.timer ??= setTimeout(() => {
        this.timer = undefined;
        fsyncSync(this.file);
      }, syncMs);
    }
  }

  stop(): void {
    clearTimeout(this.timer);
    closeSync(this.file);
  }
}

/** Reads the file back, up to the last whole command or transaction: a crash may have torn it. */
function restore(server: Server, path: string): void {
  const client = silentClient(server, 'append-only file');
  const requests = new Requests();
  requests.add(readFileSync(path));
  let complete = 0;
  try {
    for (let args = requests.next(); args !== undefined; args = requests.next()) {
      obey(server, client, args);
      if (client.queue === undefined) complete = requests.consumed;
    }
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new Error(`${path} is damaged behind byte ${complete}: ${error.message}`, {
      cause: error,
    });
  }
  truncateSync(path, complete);
  server.disconnect(client);
}
