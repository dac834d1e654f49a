/** An ordinary MessagePack reader opens the export of a trace. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decode, encode } from '@msgpack/msgpack';
import { expect, test } from 'vitest';
import { messagePackParts, readTrace, type Trace, type TraceEvent } from '../../sim/trace/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const path = 'traces/raft/commit-old-term.msgpack';
const trace = readTrace(readFileSync(path)).trace as Trace;
const exporting = ['trace', 'export', path, '--format', 'msgpack'];
const out = join(temporaryFolder(), 'plain.msgpack');
const exported = (of: Trace) => Buffer.concat([...messagePackParts(of)]);

test('the export is one value with the whole run, and is not taken for a trace', async () => {
  expect((await cli([...exporting, '--out', out])).code).toBe(0);
  const { header, start, events, footer } = trace;
  expect(decode(readFileSync(out))).toMatchObject({ header, start, events, footer });
  expect((await cli(['replay', out])).err).toContain('is an export');
});

slow.each([0, 15, 16, 65_535, 65_536])(
  '%i events get the bytes that the library writes',
  (length) => {
    const { kind, stem, content } = trace.events[0] as TraceEvent;
    const events = Array.from({ length }, () => ({ kind, stem, content }) as TraceEvent);
    const bytes = exported({ ...trace, events });
    const value = decode(bytes) as Trace;
    expect(value.events).toHaveLength(length);
    expect(bytes.equals(encode(value))).toBe(true);
  },
);

test('it needs a file', async () => {
  expect(await cli(exporting)).toEqual({ code: 2, out: '', err: expect.stringContaining('--out') });
});

test('it replaces what readers refuse', () => {
  const header = { ...trace.header, ['__proto__']: ['\uD800 😀'], constructor: { prototype: 1 } };
  expect(decode(exported({ ...trace, header }))).toMatchObject({
    header: { '[__proto__]': ['\uFFFD 😀'], '[constructor]': { '[prototype]': 1 } },
  });
});
