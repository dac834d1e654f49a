/** Standard output and standard error: pipes that the engine empties at once, line by line. */
import { stripVTControlCharacters } from 'node:util';
import { O, POLL, S } from '../abi.ts';
import type { Kernel, Status, Thread } from '../kernel.ts';
import { checkLimit } from '../limits.ts';
import { BaseFile } from './open-file.ts';

const NEWLINE = 10;
/** Enough for the stack traces of a few dozen threads. */
const RECENT_LINES = 400;

export class Output extends BaseFile {
  /** The last lines that it has logged. */
  readonly recent: string[] = [];
  private readonly stream: 'stdout' | 'stderr';
  private unfinished: Buffer[] = [];
  private bytes = 0;
  private lines = 0;

  constructor(stream: Output['stream']) {
    super(O.WRONLY);
    this.stream = stream;
  }
  override write({ kernel }: Thread, bytes: Buffer): number {
    checkLimit('printed', (this.bytes += bytes.length));
    const end = bytes.at(-1) === NEWLINE ? bytes.length : bytes.lastIndexOf(NEWLINE) + 1;
    if (end > 0) {
      this.unfinished.push(end === bytes.length ? bytes : bytes.subarray(0, end));
      this.flush(kernel);
    }
    if (end < bytes.length) this.unfinished.push(end === 0 ? bytes : bytes.subarray(end));
    return bytes.length;
  }
  override readiness(): number {
    return POLL.OUT;
  }
  override status(): Status {
    return { mode: S.FIFO | (this.permissions ?? 0o600) };
  }
  override close(kernel: Kernel): void {
    if (this.unfinished.length > 0) this.flush(kernel);
  }

  private flush({ world, options }: Kernel): void {
    const { unfinished, recent } = this;
    const text = (
      unfinished.length === 1 ? (unfinished[0] as Buffer) : Buffer.concat(unfinished)
    ).toString();
    this.unfinished = [];
    const whole = text.endsWith('\n') ? text.slice(0, -1) : text;
    const lines = whole.includes('\n') ? whole.split('\n') : [whole];
    checkLimit('lines', (this.lines += lines.length));
    if (this.stream === 'stdout' && options.isPiped === true) return world.pipe(text);
    for (const line of lines) {
      world.print(this.stream, line);
      // Deno colours a stack trace although it goes to a pipe.
      recent.push(line.includes('\u001b') ? stripVTControlCharacters(line) : line);
    }
    if (recent.length > 2 * RECENT_LINES) recent.splice(0, recent.length - RECENT_LINES);
  }
}
