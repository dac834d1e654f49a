/** Parses commands from the bytes of a connection, however they are split into chunks. */

/** Input that is not valid RESP. The server sends the message and closes the connection. */
export class ProtocolError extends Error {}

const maxArguments = 1024 * 1024;
const maxBytes = 512 * 1024 * 1024;

export class Requests {
  private text = '';
  private at = 0;
  /** The arguments of a partly received command, and the number that it will have. */
  private parts: string[] = [];
  private expected = 0;

  /** The total number of bytes read. A replica computes its offset from this. */
  consumed = 0;

  add(chunk: Buffer): void {
    this.text = this.text.slice(this.at) + chunk.toString('latin1');
    this.at = 0;
  }

  /** Returns the next complete command, or undefined if more bytes are needed. */
  next(): string[] | undefined {
    for (;;) {
      if (this.expected === 0) {
        const line = this.line();
        if (line === undefined) return undefined;
        if (!line.startsWith('*')) {
          const words = line.split(/\s+/).filter((word) => word !== '');
          if (words.length > 0) return words;
          continue;
        }
        this.expected = wholeNumber(line, maxArguments, 'invalid multibulk length');
        if (this.expected <= 0) this.expected = 0;
        continue;
      }
      const part = this.bulk();
      if (part === undefined) return undefined;
      this.parts.push(part);
      if (this.parts.length < this.expected) continue;
      const command = this.parts;
      this.parts = [];
      this.expected = 0;
      return command;
    }
  }

  /** Reads `length` raw bytes, such as the snapshot from a primary. */
  raw(length: number): string | undefined {
    if (this.text.length - this.at < length) return undefined;
    this.consumed += length;
    return this.text.slice(this.at, (this.at += length));
  }

  line(): string | undefined {
    const end = this.text.indexOf('\n', this.at);
    if (end === -1) {
      if (this.text.length - this.at > 65_536) throw new ProtocolError('too big inline request');
      return undefined;
    }
    const line = this.text.slice(this.at, this.text[end - 1] === '\r' ? end - 1 : end);
    this.consumed += end + 1 - this.at;
    this.at = end + 1;
    return line;
  }

  private bulk(): string | undefined {
    const start = this.at;
    const before = this.consumed;
    const line = this.line();
    if (line === undefined) return undefined;
    if (!line.startsWith('$')) throw new ProtocolError(`expected '$', got '${line[0] ?? ''}'`);
    const length = wholeNumber(line, maxBytes, 'invalid bulk length');
    if (length < 0) throw new ProtocolError('invalid bulk length');
    if (this.text.length - this.at < length + 2) {
      this.at = start;
      this.consumed = before;
      return undefined;
    }
    const text = this.text.slice(this.at, this.at + length);
    this.at += length + 2;
    this.consumed += length + 2;
    return text;
  }
}

function wholeNumber(line: string, limit: number, errorText: string): number {
  const text = line.slice(1);
  if (!/^-?\d{1,10}$/.test(text) || Number(text) > limit) throw new ProtocolError(errorText);
  return Number(text);
}

/** Encodes a command as a client sends it. */
export const request = (args: readonly string[]): string =>
  `*${args.length}\r\n${args.map((arg) => `$${arg.length}\r\n${arg}\r\n`).join('')}`;
