/** node:readline over streams: line by line, without a terminal. */
import { EventEmitter } from 'node:events';
import type { Readable, Writable } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import { on } from '../promises/index.ts';

interface Options {
  readonly input: Readable;
  readonly output?: Writable;
  readonly prompt?: string;
}
type Answer = (line: string) => void;

class Interface extends EventEmitter {
  private readonly input: Readable;
  private readonly output: Writable | undefined;
  private rest = '';
  private endsInReturn = false;
  private question_: Answer | null = null;
  closed = false;

  constructor(options: Options | Readable) {
    super();
    const { input, output } = 'input' in options ? options : { input: options, output: undefined };
    this.input = input;
    this.output = output;
    const decoder = new StringDecoder('utf8');
    input.on('data', (chunk: Buffer | string) => {
      this.take(typeof chunk === 'string' ? chunk : decoder.write(chunk));
    });
    input.on('end', () => {
      if (this.rest !== '') this.line(this.rest);
      this.close();
    });
  }
  private take(text: string): void {
    // A chunk may end between the two characters of CRLF.
    const fresh = this.endsInReturn && text.startsWith('\n') ? text.slice(1) : text;
    this.endsInReturn = text.endsWith('\r');
    const lines = (this.rest + fresh).split(/\r\n|\n|\r/);
    this.rest = lines.pop() ?? '';
    for (const line of lines) this.line(line);
  }
  private line(line: string): void {
    const { question_: answer } = this;
    this.question_ = null;
    if (answer === null) this.emit('line', line);
    else answer(line);
  }
  question(query: string, ...given: unknown[]): void {
    this.output?.write(query);
    this.question_ = given.at(-1) as Answer;
  }
  close(): void {
    if (this.closed) return;
    this.closed = true;
    this.input.pause();
    this.emit('close');
  }
  write(text: string): void {
    this.output?.write(text);
  }
  prompt(): void {}
  setPrompt(): void {}
  pause(): this {
    this.input.pause();
    return this;
  }
  resume(): this {
    this.input.resume();
    return this;
  }
  async *[Symbol.asyncIterator](): AsyncGenerator<string> {
    for await (const [line] of on(this, 'line', { close: ['close'] })) yield line as string;
  }
}

const nothing = (...given: unknown[]) => {
  const callback = given.at(-1);
  if (typeof callback === 'function') process.nextTick(callback);
  return true;
};
export const readlineModule = {
  Interface,
  createInterface: (options: Options) => new Interface(options),
  clearLine: nothing,
  cursorTo: nothing,
  moveCursor: nothing,
  clearScreenDown: nothing,
  emitKeypressEvents() {},
};

class PromisingInterface extends Interface {
  override question(query: string): Promise<string> {
    return new Promise((resolve) => super.question(query, resolve));
  }
}
export const readlinePromises = {
  Interface: PromisingInterface,
  createInterface: (options: Options) => new PromisingInterface(options),
};
