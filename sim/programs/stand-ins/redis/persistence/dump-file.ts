/** The snapshot on disk: written at the save points, by SAVE, and before the server exits. */
import { join } from 'node:path';
import { replaceFile } from '../../durable.ts';
import { pairs } from '../arguments.ts';
import type { Database } from '../database.ts';
import { maxDelayMs, type Settings } from '../settings.ts';
import type { Timing } from '../timing.ts';
import { snapshot } from './snapshot.ts';

interface Server {
  readonly settings: Settings;
  readonly databases: readonly Database[];
  readonly changes: number;
  readonly timing: Timing;
  readonly now: () => number;
}

const RETRY_MS = 5000;

export class DumpFile {
  savedAt: number;
  /** The server's `changes` counter at the last save. */
  savedChanges = 0;
  /** When the last background save failed, unless a save has succeeded since. */
  failedAt: number | undefined;
  private readonly server: Server;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private dueAt = Infinity;
  private plannedChanges = 0;
  private parsed = { text: '', points: [] as (readonly [ms: number, changes: number])[] };

  constructor(server: Server) {
    this.server = server;
    this.savedAt = server.now();
  }

  /** Not dump.rdb: a stand-in sees the project's files, where a real Redis may have left one. */
  get path(): string {
    return join(this.server.settings.directory, 'schism-redis.dump');
  }

  get isEnabled(): boolean {
    return this.server.settings.save !== '';
  }

  /** Returns whether the data is on disk. */
  save(): boolean {
    const { server } = this;
    const content = snapshot(server);
    try {
      replaceFile(this.path, Buffer.from(content, 'latin1'));
    } catch (error) {
      console.error(`cannot save ${this.path}: ${String(error)}`);
      return false;
    }
    this.savedAt = server.now();
    this.savedChanges = server.changes;
    this.failedAt = undefined;
    this.stop();
    return true;
  }

  /** Unlike a failed SAVE, a failure here makes the server refuse writes. */
  saveInBackground(): void {
    if (!this.save()) this.failedAt = this.server.now();
  }

  /** Sets a timer for the earliest save point whose number of changes has been reached. */
  plan(): void {
    const { changes, settings } = this.server;
    // This runs after every command, and most commands change nothing.
    const isPlanned = this.dueAt < Infinity && settings.save === this.parsed.text;
    if (isPlanned && changes === this.plannedChanges) return;
    this.plannedChanges = changes;
    const due = this.nextSave();
    if (due >= this.dueAt) return;
    this.stop();
    this.dueAt = due;
    const fire = () => {
      this.dueAt = Infinity;
      if (this.nextSave() <= this.server.now()) this.saveInBackground();
      this.plan();
    };
    this.timer = setTimeout(fire, Math.min(Math.max(1, due - this.server.now()), maxDelayMs));
  }

  stop(): void {
    clearTimeout(this.timer);
    this.dueAt = Infinity;
  }

  private nextSave(): number {
    const { settings, changes, timing } = this.server;
    if (this.parsed.text !== settings.save) {
      const points = pairs(settings.save.split(' ')).map(
        ([seconds, count]) => [1000 * Number(seconds), Number(count)] as const,
      );
      this.parsed = { text: settings.save, points };
    }
    let due = Infinity;
    for (const [ms, count] of this.parsed.points) {
      if (changes - this.savedChanges >= count)
        due = Math.min(due, timing.saveTime(this.savedAt, ms));
    }
    return Math.max(due, (this.failedAt ?? -Infinity) + RETRY_MS);
  }
}
