/** The append-only file (AOF): a log of every write, which a restart replays. */
import { join } from 'node:path';
import { Journal } from '../../durable.ts';
import type { Listener } from '../listener.ts';
import { replayAll, silentClient } from '../replay.ts';
import { request } from '../requests.ts';
import type { Server } from '../server.ts';

const SYNC_MS = 1000;

export class AppendOnlyFile implements Listener {
  private readonly journal: Journal;
  private readonly syncsAlways: boolean;
  private pending = '';
  private selected: number | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;

  /** Replays the commands in the file, and opens it for appending. */
  constructor(server: Server) {
    const { directory, append_only } = server.settings;
    this.syncsAlways = append_only === 'always';
    const client = silentClient(server, 'append-only file');
    const path = join(directory, 'schism-redis.aof');
    this.journal = new Journal(path, (record) => replayAll(server, client, record));
    server.disconnect(client);
  }

  record(database: number, commands: readonly (readonly string[])[]): void {
    if (commands.every(([name]) => name === 'PUBLISH' || name === 'SPUBLISH')) return;
    if (database !== this.selected) this.pending += request(['SELECT', String(database)]);
    this.selected = database;
    for (const command of commands) this.pending += request(command);
  }

  /** A write is in the file before its reply is sent. `append_only` decides when it is synced. */
  beforeReplies(): void {
    if (this.pending === '') return;
    this.journal.append(Buffer.from(this.pending, 'latin1'));
    this.pending = '';
    if (this.syncsAlways) this.journal.sync();
    else {
      this.timer ??= setTimeout(() => {
        this.timer = undefined;
        this.journal.sync();
      }, SYNC_MS);
    }
  }

  stop(): void {
    this.beforeReplies();
    clearTimeout(this.timer);
    this.journal.sync();
    this.journal.close();
  }
}
