/** Reads a trace. For any bytes, it returns the usable part and a description of the problem. */
import type { z } from 'zod';
import { newerRelease } from '../../support/values/index.ts';
import { checksum, frameHead, frameNames, FrameType, magic } from './container.ts';
import { Assembly } from './assembly.ts';
import { unpack } from './codec.ts';
import { foreignFile } from './foreign.ts';
import { footerSchema, formatVersion, headerSchema, snapshotSchema } from '../format.ts';
import { startSchema, type Trace, type TraceEnds } from '../format.ts';
import { issueText } from './issue.ts';
import type { Reread } from './paged.ts';
import { scan } from './scan.ts';

/** The result of `readTrace`: the trace as far as it is whole, and what is wrong with the file. */
export interface ReadResult {
  /** Null when not even the beginning could be read. */
  readonly trace: Trace | null;
  /** Says at which byte the file is damaged and what is usable. Null if it is intact. */
  readonly problem: string | null;
}

/** The bytes of a file, which need not be in memory. */
export interface ByteSource {
  readonly length: number;
  subarray(from: number, to: number): Uint8Array;
}

/** In memory, a trace takes five times the size of its file. */
export const PAGED_FROM_BYTES = 32_000_000;

/** The whole trace, or its usable beginning and what is wrong with the rest. Never throws. */
export function readTrace(bytes: Uint8Array): ReadResult {
  return readPaged(bytes, Infinity);
}

/**
 * Like `readTrace`. From `fromBytes` on, events and snapshots are decoded on demand. They are then
 * not ordinary arrays, and `bytes` must not change. With `release`, the version of this reader, a
 * frame of a newer release is not called damaged.
 */
export function readPaged(
  bytes: ByteSource,
  fromBytes = PAGED_FROM_BYTES,
  release = '',
): ReadResult {
  const foreign = foreignFile(bytes.subarray(0, 65_536));
  if (foreign !== null) return { trace: null, problem: foreign };
  const assembly = new Assembly(bytes.length >= fromBytes);
  let at = magic.length;
  let problem: string | null = null;
  while (problem === null && !assembly.complete) {
    const found = readFrame(bytes, at);
    problem = typeof found === 'string' ? found : accept(assembly, found, bytes, release);
    if (problem !== null) problem = `${problem}; ${assembly.usable}`;
    else if (typeof found !== 'string') at = found.end;
  }
  if (problem === null && at < bytes.length) {
    problem = `damaged at byte ${at}: ${bytes.length - at} bytes follow the end of the trace`;
    problem = `${problem}; ${assembly.usable}`;
  }
  return { trace: assembly.trace, problem };
}

/** Reads only the header and the footer. Null if the bytes do not begin like a trace. */
export function readEnds(bytes: ByteSource): TraceEnds | null {
  if (foreignFile(bytes.subarray(0, magic.length)) !== null) return null;
  const valueAt = (start: number): unknown => {
    const found = readFrame(bytes, start);
    return typeof found === 'string' ? null : decode(found.payload).value;
  };
  const header = headerSchema.safeParse(valueAt(magic.length)).data;
  if (header === undefined) return null;
  const last = frameHeads(bytes).find(({ type }) => type === FrameType.footer);
  const footer = last && footerSchema.safeParse(valueAt(last.start)).data;
  return { header, footer: footer ?? null };
}

interface FrameHead {
  readonly type: number;
  readonly start: number;
  /** Of the payload. */
  readonly length: number;
}

/** Lists the whole frames of a trace, without reading or checking their payloads. */
export function frameHeads(bytes: ByteSource): FrameHead[] {
  if (foreignFile(bytes.subarray(0, magic.length)) !== null) return [];
  const heads: FrameHead[] = [];
  for (let start = magic.length; start + frameHead <= bytes.length;) {
    const head = bytes.subarray(start, start + frameHead);
    const length = new DataView(head.buffer, head.byteOffset).getUint32(1, true);
    if (length === 0 || start + frameHead + length > bytes.length) break;
    heads.push({ type: head[0] as number, start, length });
    start += frameHead + length;
  }
  return heads;
}

interface Frame {
  readonly type: number;
  readonly start: number;
  readonly end: number;
  readonly payload: Uint8Array;
  readonly reread: Reread;
}

/** The frame at this byte, or why it is cut off or damaged. */
export function readFrame(bytes: ByteSource, start: number): Frame | string {
  const left = bytes.length - start;
  const end = `truncated at byte ${bytes.length}`;
  if (left === 0) return `${end}: the run's end is missing`;
  const head = bytes.subarray(start, start + frameHead);
  const type = head[0] as number;
  const name = frameNames[type] ?? '';
  if (left < frameHead) return `${end}: a frame begins at byte ${start} and is cut off`;
  const view = new DataView(head.buffer, head.byteOffset, head.byteLength);
  const length = view.getUint32(1, true);
  const missing = length - (left - frameHead);
  if (missing > 0) {
    return `${end}: the ${name} frame at byte ${start} lacks ${missing} of its ${length} bytes`;
  }
  const stored = view.getUint32(5, true);
  const whole = bytes.subarray(start, start + frameHead + length);
  const computed = checksum(whole, 0, whole.length);
  if (stored !== computed) {
    const hex = (sum: number) => sum.toString(16).padStart(8, '0');
    return (
      `damaged at byte ${start}: the checksum of the ${name} frame is ${hex(computed)}, ` +
      `not ${hex(stored)}`
    );
  }
  const after = start + whole.length;
  const reread = () => bytes.subarray(start + frameHead, after);
  return { type, start, end: after, payload: whole.subarray(frameHead), reread };
}

function accept(
  assembly: Assembly,
  frame: Frame,
  bytes: ByteSource,
  release: string,
): string | null {
  const problem = acceptPayload(assembly, frame);
  if (problem === null) return null;
  // The checksum is right, so the frame is as its writer meant it.
  const first = readFrame(bytes, magic.length);
  const header: unknown = typeof first === 'string' ? null : decode(first.payload).value;
  const newer = newerRelease((Object(header) as { engine?: unknown }).engine, release);
  if (newer !== null) return `${newer}: ${problem}`;
  const isNewerFormat = (versionOf(header) ?? 0) > formatVersion;
  return `${isNewerFormat ? 'needs a newer Schism' : 'damaged'} at byte ${frame.start}: ${problem}`;
}

function acceptPayload(assembly: Assembly, { type, payload, reread }: Frame): string | null {
  const name = frameNames[type] ?? '';
  if (name === '') return `there is no frame of type ${type}`;
  if (!assembly.expects(type)) return `a ${name} frame is out of place`;
  const { value, problem } = decode(payload);
  if (problem !== null) return `in the ${name} frame ${problem}`;
  switch (type) {
    case FrameType.header: {
      const version = versionOf(value);
      if (version !== formatVersion && version !== null) {
        return `it is a trace of format ${version}, this version reads format ${formatVersion}`;
      }
      return check(headerSchema, value, name, (header) => assembly.header(header));
    }
    case FrameType.start:
      return check(startSchema, value, name, (begin) => assembly.start(begin));
    case FrameType.snapshot:
      return check(snapshotSchema, value, name, (snapshot) => assembly.snapshot(snapshot, reread));
    case FrameType.events:
      return assembly.events(value, reread);
    default:
      return check(footerSchema, value, name, (footer) => assembly.footer(footer));
  }
}

/** A decoder throws on what the scan cannot see, such as a plain field named __proto__. */
function decode(payload: Uint8Array): { value: unknown; problem: string | null } {
  const problem = scan(payload);
  if (problem !== null) return { value: null, problem };
  try {
    return { value: unpack(payload), problem: null };
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    return { value: null, problem: `a value cannot be decoded (${text})` };
  }
}

function check<T>(
  schema: z.ZodType<T>,
  value: unknown,
  name: string,
  use: (value: T) => string | null,
): string | null {
  const parsed = schema.safeParse(value);
  // Uses the original, because zod's copy reorders the fields.
  return parsed.success ? use(value as T) : issueText(name, parsed.error);
}

function versionOf(value: unknown): number | null {
  if (typeof value !== 'object' || value === null) return null;
  const { format } = value as { format?: unknown };
  return typeof format === 'number' ? format : null;
}
