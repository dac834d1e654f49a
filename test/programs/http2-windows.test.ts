/** The flow control of the simulated `node:http2` towards a Linux executable. */
import { expect, test } from 'vitest';
import { Wire } from '../../sim/programs/node/inside/http2/wire.ts';
import { limits } from '../../sim/programs/node/inside/limits.ts';

const EMPTY_SETTINGS = '\0\0\0\x04\0\0\0\0\0';
const ONE_BYTE_ON_STREAM_1 = '\0\0\x01\0\0\0\0\0\x01x';
const READS = 20;
const FRAMES_PER_READ = 1000;

test('a burst of small frames reopens both windows in too few writes to count as a storm', () => {
  const writes: Buffer[] = [];
  const wire = new Wire(false, (bytes) => writes.push(Buffer.from(bytes, 'latin1')));
  wire.read(EMPTY_SETTINGS, 0);
  writes.length = 0;
  // Stored traces have an update for each frame before a burst.
  wire.read(ONE_BYTE_ON_STREAM_1.repeat(3), 0);
  expect(writes).toHaveLength(3);

  writes.length = 0;
  for (let i = 0; i < READS; i++) wire.read(ONE_BYTE_ON_STREAM_1.repeat(FRAMES_PER_READ), 1);
  // Each write has an update of 13 bytes for the connection, and one for the stream.
  const reopened = [9, 22].map((at) => writes.reduce((sum, one) => sum + one.readUInt32BE(at), 0));
  expect(reopened).toEqual([READS * FRAMES_PER_READ, READS * FRAMES_PER_READ]);
  expect(writes.length).toBeLessThan(limits.answers.most);
});
