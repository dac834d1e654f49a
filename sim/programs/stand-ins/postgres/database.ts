/**
 * One server's database is the list of all that it was asked. The list is synced to the server's
 * disk before a commit is confirmed, and asked again of the backend after another server has used
 * it.
 */
import { appendFileSync, mkdirSync, readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import type { Backend } from './backend.ts';

/** What each backend has been asked since it was empty. */
const asked = new WeakMap<Backend, readonly string[]>();

export class Database {
  private readonly backend: Backend;
  private readonly file: string;
  /** A line a request: its time, its seed, its bytes. */
  private readonly lines: string[];
  private synced: number;

  constructor(backend: Backend, directory: string) {
    this.backend = backend;
    this.file = join(directory, 'requests.log');
    mkdirSync(directory, { recursive: true });
    const text = readFileSync(this.file, { encoding: 'latin1', flag: 'a+' });
    // A crash may have torn the last line.
    truncateSync(this.file, text.lastIndexOf('\n') + 1);
    this.lines = text.split('\n').slice(0, -1);
    this.synced = this.lines.length;
  }

  get isNew(): boolean {
    return this.lines.length === 0;
  }

  answer(request: Buffer): ReturnType<Backend['answer']> {
    const { lines } = this;
    this.catchUp();
    const line = `${Date.now()} ${Math.random()} ${request.toString('base64')}`;
    lines.push(line);
    const { bytes, hasWritten } = this.ask(line);
    if (hasWritten) {
      appendFileSync(this.file, `${lines.slice(this.synced).join('\n')}\n`, { flush: true });
      this.synced = lines.length;
    }
    return { bytes, hasWritten };
  }

  private catchUp(): void {
    const { backend, lines } = this;
    const before = asked.get(backend) ?? [];
    if (before === lines) return;
    const isOurPast = before.every((line, i) => line === lines[i]);
    if (!isOurPast) backend.reset();
    for (const line of lines.slice(isOurPast ? before.length : 0)) this.ask(line);
    asked.set(backend, lines);
  }

  private ask(line: string): ReturnType<Backend['answer']> {
    const [at, seed, text = ''] = line.split(' ');
    const bytes = Buffer.from(text, 'base64');
    return this.backend.answer({ at: Number(at), seed: Number(seed), bytes });
  }
}
