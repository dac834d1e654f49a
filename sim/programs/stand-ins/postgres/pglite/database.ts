/**
 * A server's database is stored as the list of all its requests. The list is synced to the server's
 * disk before a commit is confirmed. All servers share one backend, so a server replays its list
 * after another server has used the backend.
 */
import { appendFileSync, mkdirSync, readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import type { Backend } from './backend.ts';
import type { Mark } from './snapshot.ts';

/** The requests that each backend has run since it was empty. */
const executed = new WeakMap<Backend, readonly string[]>();

/** The log line that follows the last request of the test's `setup`. */
const END_OF_SETUP = 'setup';
/** The state of each backend after the last setup, so that runs do not repeat its requests. */
const afterSetup = new WeakMap<
  Backend,
  { readonly lines: readonly string[]; readonly mark: Mark }
>();

const beginsWith = (lines: readonly string[], first: readonly string[]) =>
  first.every((line, i) => line === lines[i]);

export class Database {
  private readonly backend: Backend;
  private readonly file: string;
  /** One line per request: its time, seed and bytes. */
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
    if (hasWritten) this.sync();
    return { bytes, hasWritten };
  }

  endSetup(): void {
    this.catchUp();
    this.lines.push(END_OF_SETUP);
    this.markSetup(this.lines.length);
    this.sync();
  }

  private sync(): void {
    appendFileSync(this.file, `${this.lines.slice(this.synced).join('\n')}\n`, { flush: true });
    this.synced = this.lines.length;
  }

  private markSetup(count: number): void {
    afterSetup.set(this.backend, { lines: this.lines.slice(0, count), mark: this.backend.mark() });
  }

  private catchUp(): void {
    const { backend, lines } = this;
    const before = executed.get(backend) ?? [];
    if (before === lines) return;
    const done = beginsWith(lines, before) ? before.length : this.rewind();
    for (const [i, line] of lines.slice(done).entries()) {
      if (line === END_OF_SETUP) this.markSetup(done + i + 1);
      else this.ask(line);
    }
    executed.set(backend, lines);
  }

  /** Resets the backend. Returns how many of this server's lines the restored state includes. */
  private rewind(): number {
    const { backend, lines } = this;
    const setup = afterSetup.get(backend);
    if (setup !== undefined && beginsWith(lines, setup.lines)) {
      backend.reset(setup.mark);
      return setup.lines.length;
    }
    afterSetup.delete(backend);
    backend.reset();
    return 0;
  }

  private ask(line: string): ReturnType<Backend['answer']> {
    const [at, seed, text = ''] = line.split(' ');
    const bytes = Buffer.from(text, 'base64');
    return this.backend.answer({ at: Number(at), seed: Number(seed), bytes });
  }
}
