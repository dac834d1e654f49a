/** Makes stack traces name source lines. The source map is read when a stack first needs it. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The column in the bundle, and the source's index, line and column, all counted from 0. */
type Segment = [number, number, number, number];

/** The start of a line in the mappings. A segment is relative to the one before it. */
interface Cursor {
  offset: number;
  readonly segment: Segment;
}

const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const DIGITS = Int8Array.from({ length: 128 }, (_, i) => BASE64.indexOf(String.fromCharCode(i)));
const END_OF_LINE = ';'.charCodeAt(0);
const MAPPINGS = '"mappings": "';
const LINES_PER_MARK = 256;

/** Rewrites the frames of `file` in the text that the current formatter of stacks returns. */
export function mapStacks(file: string): void {
  // oxlint-disable-next-line unbound-method -- it is called with its receiver
  const format = Error.prepareStackTrace as typeof Error.prepareStackTrace | undefined;
  if (format === undefined) return;
  const frames = new RegExp(`${RegExp.escape(file)}:(\\d+):(\\d+)`, 'g');
  let places: Places | undefined;
  const placeOf = (frame: string, line: string, column: string): string => {
    try {
      return (places ??= new Places(`${file}.map`)).at(Number(line), Number(column)) ?? frame;
    } catch {
      // Some deployments delete source maps.
      return frame;
    }
  };
  const mapped: typeof format = (error, sites) => {
    const stack: unknown = format.call(Error, error, sites);
    return typeof stack === 'string' ? stack.replaceAll(frames, placeOf) : stack;
  };
  // Unlike an assignment, this does not throw under --frozen-intrinsics.
  Reflect.set(Error, 'prepareStackTrace', mapped);
}

/** Node's `SourceMap` builds and sorts all segments, which takes longer than a small run. */
class Places {
  private readonly folder: string;
  private readonly sources: readonly string[];
  private readonly mappings: Buffer;
  /** A cursor at every `LINES_PER_MARK`th line, as far as the mappings have been read. */
  private readonly marks: Cursor[] = [{ offset: 0, segment: [0, 0, 0, 0] }];

  constructor(path: string) {
    const bytes = readFileSync(path);
    const from = bytes.indexOf(MAPPINGS) + MAPPINGS.length;
    const to = bytes.indexOf('"', from);
    const withoutMappings = bytes.toString('utf8', 0, from) + bytes.toString('utf8', to);
    this.folder = dirname(path);
    this.sources = (JSON.parse(withoutMappings) as { sources: string[] }).sources;
    this.mappings = bytes.subarray(from, to);
  }

  /** Lines and columns count from 1, as in a stack. */
  at(line: number, column: number): string | undefined {
    const mark = Math.floor((line - 1) / LINES_PER_MARK);
    while (this.marks.length <= mark) {
      this.marks.push(this.after(this.marks.length - 1, LINES_PER_MARK));
    }
    const cursor = this.after(mark, (line - 1) % LINES_PER_MARK);
    if ((this.mappings[cursor.offset] ?? END_OF_LINE) === END_OF_LINE) return undefined;
    this.readLine(cursor, column - 1);
    const [, source, sourceLine, sourceColumn] = cursor.segment;
    const file = join(this.folder, this.sources[source] as string);
    return `${file}:${sourceLine + 1}:${sourceColumn + 1}`;
  }

  /** A new cursor, this many lines after a mark. */
  private after(mark: number, lines: number): Cursor {
    const { offset, segment } = this.marks[mark] as Cursor;
    const cursor: Cursor = { offset, segment: [...segment] };
    for (let i = 0; i < lines; i++) this.readLine(cursor, Infinity);
    return cursor;
  }

  /** Adds the line's segments up to `column` to the cursor. Decodes Base64 VLQ. */
  private readLine(cursor: Cursor, column: number): void {
    const { segment } = cursor;
    segment[0] = 0;
    for (let field = 0, value = 0, shift = 0; cursor.offset < this.mappings.length;) {
      const byte = this.mappings[cursor.offset++] as number;
      if (byte === END_OF_LINE) return;
      const digit = DIGITS[byte] as number;
      if (digit < 0) {
        field = 0;
        continue;
      }
      value |= (digit & 31) << shift;
      shift += 5;
      if (digit >= 32) continue;
      const change = value & 1 ? -(value >>> 1) : value >>> 1;
      if (field === 0 && segment[0] + change > column) return;
      if (field < segment.length) segment[field as 0] += change;
      field++;
      value = shift = 0;
    }
  }
}
