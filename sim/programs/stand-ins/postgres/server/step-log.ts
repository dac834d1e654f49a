/**
 * The steps that a server has synced, stored on the simulated disk. They are its only durable
 * state.
 */
import { createHash } from 'node:crypto';
import { appendFileSync, closeSync, fsyncSync, mkdirSync, openSync } from 'node:fs';
import { readFileSync, truncateSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

const checksum = (text: string) => createHash('sha1').update(text).digest('hex').slice(0, 8);

export class StepLog {
  readonly steps: string[] = [];
  /** Called after each append. */
  readonly listeners = new Set<() => void>();
  private readonly file: string;

  /** Reads the file up to the first line that a crash has damaged. */
  constructor(directory: string) {
    this.file = join(directory, 'steps.log');
    mkdirSync(directory, { recursive: true });
    const text = readFileSync(this.file, { encoding: 'latin1', flag: 'a+' });
    let size = 0;
    for (const line of text.split('\n').slice(0, -1)) {
      const step = line.slice(9);
      if (line !== this.lineOf(step)) break;
      this.steps.push(step);
      size += line.length + 1;
    }
    if (size < text.length) truncateSync(this.file, size);
    // A new file survives a power cut only if its folders are synced too.
    for (let path = resolve(this.file), last = ''; path !== last; path = dirname((last = path))) {
      const descriptor = openSync(path, 'r');
      fsyncSync(descriptor);
      closeSync(descriptor);
    }
  }

  append(steps: readonly string[]): void {
    let text = '';
    for (const step of steps) {
      text += `${this.lineOf(step)}\n`;
      this.steps.push(step);
    }
    appendFileSync(this.file, text, { encoding: 'latin1', flush: true });
    for (const listener of this.listeners) listener();
  }

  private lineOf(step: string): string {
    return `${checksum(`${this.steps.length} ${step}`)} ${step}`;
  }
}
