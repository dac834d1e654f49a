/** Lets only one process write a campaign at a time. The lock of a killed process is ignored. */
import { existsSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { ignoreInGit, isAlive } from '../../support/io/index.ts';
import { CampaignError } from './records.ts';

/** We cannot check whether a process on another host is alive, so it must renew its lock. */
const STALE_MS = 30_000;

const self = `process ${process.pid} on ${hostname()}`;

export class Lock {
  private readonly path: string;

  constructor(folder: string) {
    this.path = join(folder, 'lock');
    const holder = lockHolder(folder);
    if (holder !== null) throw new CampaignError(`${folder} is in use by ${holder}: stop it first`);
    writeFileSync(this.path, self);
    ignoreInGit(this.path);
  }

  /** Throws if another process has taken the lock, which can happen while this one is suspended. */
  renew(): void {
    const folder = dirname(this.path);
    if (!existsSync(folder))
      throw new CampaignError(`${folder} was removed while its campaign ran`);
    if (!this.isHeld()) throw new CampaignError(`${this.path} is no longer held by this process`);
    utimesSync(this.path, new Date(), new Date());
  }

  release(): void {
    if (this.isHeld()) rmSync(this.path);
  }

  private isHeld(): boolean {
    return existsSync(this.path) && readFileSync(this.path, 'utf8') === self;
  }
}

/** Returns the holder, such as `process 12 on host`, or null if no other process holds the lock. */
export function lockHolder(folder: string): string | null {
  const path = join(folder, 'lock');
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined || Date.now() - stats.mtimeMs > STALE_MS) return null;
  const [holder, pid, host] = /^process (\d+) on (.*)$/.exec(readFileSync(path, 'utf8')) ?? [];
  // After a container restart, this process may have the same pid as the previous holder.
  if (holder === undefined || holder === self) return null;
  return host !== hostname() || isAlive(Number(pid)) ? holder : null;
}
