/** Messages of the Postgres protocol. Each has a type letter, a length and a body. */

export interface Message {
  readonly type: string;
  readonly body: Buffer;
}

const headerSize = 5;

export function encode(type: string, ...parts: readonly (string | Buffer)[]): Buffer {
  const body = Buffer.concat(
    parts.map((part) => (typeof part === 'string' ? Buffer.from(`${part}\0`) : part)),
  );
  const header = Buffer.alloc(headerSize);
  header.write(type, 'latin1');
  header.writeUInt32BE(body.length + 4, 1);
  return Buffer.concat([header, body]);
}

/** Returns the complete messages in `bytes`, and their total size. */
export function decode(bytes: Buffer): { messages: Message[]; size: number } {
  const messages: Message[] = [];
  let at = 0;
  while (at + headerSize <= bytes.length) {
    const end = at + 1 + bytes.readUInt32BE(at + 1);
    if (end > bytes.length) break;
    const type = bytes.toString('latin1', at, at + 1);
    messages.push({ type, body: bytes.subarray(at + headerSize, end) });
    at = end;
  }
  return { messages, size: at };
}

/** Reads a null-terminated string. `end` is the offset after the terminator. */
export function textAt(body: Buffer, start = 0): { text: string; end: number } {
  const zero = body.indexOf(0, start);
  const end = zero === -1 ? body.length : zero;
  return { text: body.toString('utf8', start, end), end: end + 1 };
}

export function int32(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  for (const [index, value] of values.entries()) bytes.writeInt32BE(value, index * 4);
  return bytes;
}

/** A field of an error: `M` is its message, `C` its code, `P` its position in the statement. */
export function errorField(body: Buffer, letter: string): string {
  const fields = body.toString().split('\0');
  return fields.find((field) => field.startsWith(letter))?.slice(1) ?? '';
}

/** Joins the chunks of one direction of a connection into messages. */
export class MessageReader {
  private chunks: Buffer[] = [];
  private size = 0;
  private needed = headerSize;

  /** The type letter of a partly received message. */
  get nextType(): string | null {
    return this.chunks[0]?.toString('latin1', 0, 1) ?? null;
  }

  read(chunk: Buffer): Message[] {
    this.chunks.push(chunk);
    this.size += chunk.length;
    if (this.size < this.needed) return [];
    const bytes = this.chunks.length === 1 ? chunk : Buffer.concat(this.chunks);
    const { messages, size } = decode(bytes);
    const rest = bytes.subarray(size);
    this.chunks = rest.length === 0 ? [] : [rest];
    this.size = rest.length;
    this.needed = rest.length < headerSize ? headerSize : 1 + rest.readUInt32BE(1);
    return messages;
  }
}
