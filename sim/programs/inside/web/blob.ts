/** Blob and File with promises of the realm. Node's versions read their bytes on threads. */

type Part = unknown;

function bytesOf(part: Part): Buffer {
  if (part instanceof SimulatedBlob) return SimulatedBlob.bytesOf(part);
  if (part instanceof ArrayBuffer) return Buffer.from(part);
  if (ArrayBuffer.isView(part)) return Buffer.from(part.buffer, part.byteOffset, part.byteLength);
  return Buffer.from(String(part));
}

export class SimulatedBlob {
  readonly #bytes: Buffer;
  readonly type: string;

  constructor(parts: Iterable<Part> = [], { type = '' }: { readonly type?: string } = {}) {
    this.#bytes = Buffer.concat(Array.from(parts, bytesOf));
    this.type = /[^ -~]/.test(type) ? '' : type.toLowerCase();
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
  stream(): ReadableStream {
    const bytes = new Uint8Array(this.#bytes);
    return new ReadableStream({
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

  constructor(
    parts: Iterable<Part>,
    name: unknown,
    options: { readonly type?: string; readonly lastModified?: number } = {},
  ) {
    super(parts, options);
    this.name = String(name);
    this.lastModified = options.lastModified ?? Date.now();
  }
  override get [Symbol.toStringTag](): string {
    return 'File';
  }
}
