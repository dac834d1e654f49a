/** Finds the files that releases have stored. A new release's folder needs no entry here. */
import { readdirSync, readFileSync } from 'node:fs';
import { decode } from '@msgpack/msgpack';
import { withSlashes } from '../helpers/paths.ts';

const FOLDERS = ['test/released', 'test/trace/format-2'];

/** Paths are relative to the repository, as those inside the files are. */
const samples = FOLDERS.flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(
    (path) => `${folder}/${withSlashes(path)}`,
  ),
).toSorted();

export const samplesLike = (pattern: RegExp): string[] =>
  samples.filter((path) => pattern.test(path));

const MAGIC_BYTES = 8;
const FRAME_HEAD = 9;
const [HEADER, EVENTS, FOOTER] = [1, 4, 5];

export interface RawTrace {
  readonly header: { engine: string; seed: string; asPlayed?: true; scenario: { text: string } };
  readonly events: object[];
  readonly footer: {
    violation: { invariant: string; message: string } | null;
    story?: { moments: { text: string }[] };
  };
}

/** Reads a trace as docs/trace-format.md describes it, without any code of Schism. */
export function rawTrace(path: string): RawTrace {
  const bytes = readFileSync(path);
  const frames: { type: number; value: unknown }[] = [];
  for (let at = MAGIC_BYTES; at < bytes.length;) {
    const end = at + FRAME_HEAD + bytes.readUInt32LE(at + 1);
    frames.push({ type: bytes.readUInt8(at), value: decode(bytes.subarray(at + FRAME_HEAD, end)) });
    at = end;
  }
  const of = (wanted: number) =>
    frames.flatMap(({ type, value }) => (type === wanted ? value : []));
  return { header: of(HEADER)[0], events: of(EVENTS), footer: of(FOOTER)[0] } as RawTrace;
}
