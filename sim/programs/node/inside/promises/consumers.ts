/** node:stream/consumers with promises of the realm. */
import type { Readable } from 'node:stream';

async function bytesOf(source: Readable): Promise<Buffer<ArrayBuffer>> {
  const all: Buffer[] = [];
  for await (const chunk of source) all.push(Buffer.from(chunk as string));
  return Buffer.concat(all);
}

/** node:stream/consumers */
export const consumers = {
  buffer: bytesOf,
  bytes: async (source: Readable) => new Uint8Array(await bytesOf(source)),
  text: async (source: Readable) => (await bytesOf(source)).toString(),
  json: async (source: Readable): Promise<unknown> =>
    JSON.parse((await bytesOf(source)).toString()),
  arrayBuffer: async (source: Readable) => {
    const bytes = await bytesOf(source);
    return bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.length);
  },
  blob: async (source: Readable) => new Blob([await bytesOf(source)]),
};
