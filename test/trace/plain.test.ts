/** An ordinary MessagePack reader opens the export of a trace. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decode } from '@msgpack/msgpack';
import { expect, test } from 'vitest';
import { readTrace, traceMessagePack, type Trace } from '../../sim/trace/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';

const path = 'traces/raft/commit-old-term.msgpack';
const trace = readTrace(readFileSync(path)).trace as Trace;
const exporting = ['trace', 'export', path, '--format', 'msgpack'];
const out = join(temporaryFolder(), 'plain.msgpack');

test('the export is one value with the whole run, and is not taken for a trace', async () => {
  expect((await cli([...exporting, '--out', out])).code).toBe(0);
  const { header, start, events, footer } = trace;
  expect(decode(readFileSync(out))).toMatchObject({ header, start, events, footer });
  expect((await cli(['replay', out])).err).toContain('is an export');
});

test('it needs a file', async () => {
  expect(await cli(exporting)).toEqual({ code: 2, out: '', err: expect.stringContaining('--out') });
});

test('it replaces what readers refuse', () => {
  const header = { ...trace.header, ['__proto__']: ['\uD800 😀'] };
  expect(decode(traceMessagePack({ ...trace, header }))).toMatchObject({
    header: { '[__proto__]': ['\uFFFD 😀'] },
  });
});
