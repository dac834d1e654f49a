/** node:stream/consumers with promises of the realm. */
import type { Readable } from 'node:stream';
import { gather } from './streams.ts';

async function bytesOf(source: Readable): Promise<Buffer> {
  const all = await gather(source);
  return Buffer.concat(
    all.map((chunk) => (typeof chunk === 'string' ? Buffer.from(chunk) : (chunk as Buffer))),
  );
}

/** node:stream/consumers */
export const consumers = {
  buffer: bytesOf,
  text: async (source: Readable) => (await bytesOf(source)).toString(),
  json: async (source: Readable): Promise<unknown> =>
    JSON.parse((await bytesOf(source)).toString()),
  arrayBuffer: async (source: Readable) => {
    const bytes = await bytesOf(source);
    return bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.length);
  },
  blob: async (source: Readable) => new Blob([await bytesOf(source)]),
};
