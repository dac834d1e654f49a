/** Blob and File with promises of the realm. Node's versions read their bytes on threads. */
import { inspect } from 'node:util';
import { missing, wrongType, wrongValue } from '../wrong-argument.ts';

type Part = unknown;
interface Options {
  readonly type?: string;
  readonly endings?: string;
  readonly lastModified?: number;
}

function bytesOf(part: Part): Buffer {
  if (part instanceof SimulatedBlob) return SimulatedBlob.bytesOf(part);
  if (part instanceof ArrayBuffer) return Buffer.from(part);
  if (ArrayBuffer.isView(part)) return Buffer.from(part.buffer, part.byteOffset, part.byteLength);
  return Buffer.from(String(part));
}

export class SimulatedBlob {
  readonly #bytes: Buffer;
  readonly type: string;

  constructor(parts: Iterable<Part> = [], options?: Options) {
    if (typeof parts !== 'object' || typeof parts?.[Symbol.iterator] !== 'function') {
      throw wrongType('sources', 'a sequence', parts);
    }
    const given = options ?? {};
    if (Object(given) !== given) throw wrongType('options', 'a dictionary', options);
    const { type = '', endings = 'transparent' } = given;
    if (endings !== 'transparent' && endings !== 'native') {
      throw wrongValue('options.endings', endings, 'is invalid');
    }
    this.#bytes = Buffer.concat(Array.from(parts, bytesOf));
    this.type = /[^ -~]/.test(type) ? '' : ''.concat(type).toLowerCase();
  }
  static bytesOf(blob: SimulatedBlob): Buffer {
    return blob.#bytes;
  }
  get size(): number {
    return this.#bytes.length;
  }
  get [Symbol.toStringTag](): string {
    return 'Blob';
  }
  [inspect.custom](_depth: number, options: object): string {
    const shown = Object.assign({ size: this.size }, Object.fromEntries(Object.entries(this)));
    return `${this[Symbol.toStringTag]} ${inspect(shown, options)}`;
  }
  slice(from?: number, to?: number, type = ''): SimulatedBlob {
    return new SimulatedBlob([this.#bytes.subarray(from, to)], { type });
  }
  text(): Promise<string> {
    return Promise.resolve(this.#bytes.toString('utf8'));
  }
  bytes(): Promise<Uint8Array> {
    return Promise.resolve(new Uint8Array(this.#bytes));
  }
  async arrayBuffer(): Promise<ArrayBufferLike> {
    return (await this.bytes()).buffer;
  }
  textStream(): ReadableStream {
    return this.stream().pipeThrough(new TextDecoderStream());
  }
  stream(): ReadableStream {
    const bytes = new Uint8Array(this.#bytes);
    return new ReadableStream({
      type: 'bytes',
      start(controller) {
        if (bytes.length > 0) controller.enqueue(bytes);
        controller.close();
      },
    });
  }
}

export class SimulatedFile extends SimulatedBlob {
  readonly name: string;
  readonly lastModified: number;

  constructor(...given: [parts: Iterable<Part>, name: unknown, options?: Options]) {
    if (given.length < 2)
      throw missing('The "fileBits" and "fileName" arguments must be specified');
    const [parts, name, options] = given;
    super(parts, options);
    this.name = String(name);
    this.lastModified = options?.lastModified ?? Date.now();
  }
  override get [Symbol.toStringTag](): string {
    return 'File';
  }
}

Object.defineProperty(SimulatedBlob, 'name', { value: 'Blob' });
Object.defineProperty(SimulatedFile, 'name', { value: 'File' });
