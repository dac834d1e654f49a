/** Makes stack traces name source lines. The source map is read when a stack first needs it. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The column in the bundle, and the source's index, line and column, all counted from 0. */
type Segment = [number, number, number, number];

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Rewrites the frames of `file` in the text that the current formatter of stacks returns. */
export function mapStacks(file: string): void {
  // oxlint-disable-next-line unbound-method -- it is called with its receiver
  const format = Error.prepareStackTrace as typeof Error.prepareStackTrace | undefined;
  if (format === undefined) return;
  const frames = new RegExp(`${file.replaceAll(/\W/g, '\\$&')}:(\\d+):(\\d+)`, 'g');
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
  private readonly sources: readonly string[];
  private readonly lines: readonly string[];
  /** The last segment before each line so far. A segment is relative to the one before it. */
  private readonly starts: Segment[] = [[0, 0, 0, 0]];

  constructor(path: string) {
    const map = JSON.parse(readFileSync(path, 'utf8')) as { sources: string[]; mappings: string };
    this.sources = map.sources.map((source) => join(dirname(path), source));
    this.lines = map.mappings.split(';');
  }

  /** Lines and columns count from 1, as in a stack. */
  at(line: number, column: number): string | undefined {
    while (this.starts.length < line) this.starts.push(this.last(this.starts.length - 1, Infinity));
    if (!this.lines[line - 1]) return undefined;
    const [, source, sourceLine, sourceColumn] = this.last(line - 1, column - 1);
    return `${this.sources[source]}:${sourceLine + 1}:${sourceColumn + 1}`;
  }

  /** The last segment of a line that starts at or before `column`. Decodes Base64 VLQ. */
  private last(line: number, column: number): Segment {
    const segment: Segment = [...(this.starts[line] as Segment)];
    const text = this.lines[line] ?? '';
    segment[0] = 0;
    for (let at = 0, field = 0, value = 0, shift = 0; at < text.length; at++) {
      const digit = DIGITS.indexOf(text.charAt(at));
      if (digit < 0) {
        field = 0;
        continue;
      }
      value |= (digit & 31) << shift;
      shift += 5;
      if (digit >= 32) continue;
      const change = value & 1 ? -(value >>> 1) : value >>> 1;
      if (field === 0 && segment[0] + change > column) break;
      if (field < segment.length) segment[field as 0] += change;
      field++;
      value = shift = 0;
    }
    return segment;
  }
}
