/**
 * Tells whether Schism has written a file, for every writer. An edit makes the file the user's.
 * So a format with comments ends in a seal, which has the hash of the rest. CSV and JSON have no
 * room for one, and get a mark in their time of modification, which every edit overwrites.
 */
import { readFileSync, statSync, utimesSync } from 'node:fs';
import { peek } from './files.ts';

interface Marks {
  /** What stands before and after the text of a comment. Such a format is sealed. */
  readonly comment?: readonly [string, string];
  /** Recognizes a file without a seal. Releases up to 0.14.0 sealed none. */
  readonly shape?: RegExp;
  /** It cannot be edited, so its shape is enough. */
  readonly isBinary?: true;
}

const HASH = ['# ', ''] as const;
const MARKUP = ['<!-- ', ' -->'] as const;

/**
 * People add notes to reports, logs and code, and without a seal nothing shows that they have not.
 * So those formats have no shape.
 */
const FORMATS = {
  // oxlint-disable-next-line no-control-regex -- the magic number has control characters
  trace: { shape: /^\x89SCH\r\n\x1a\n/, isBinary: true },
  scenario: { comment: HASH },
  report: { comment: MARKUP },
  log: { comment: HASH },
  code: { comment: ['// ', ''] },
  diagram: { comment: ['%% ', ''] },
  'ignore list': { comment: HASH },
  page: {
    comment: MARKUP,
    shape: /<script id="schism-source"|<script id="study"|class="brand"[^<>]*>Schism</,
  },
  'script of the viewer': {
    comment: ['// ', ''],
    shape: /^'use strict';\n\(async \(\) => \{\n.{1000}/s,
  },
  picture: { comment: MARKUP, shape: /^<svg [^]*\.title\{font:bold 12px system-ui,sans-serif;/ },
  'JUnit file': {
    comment: MARKUP,
    shape: /^<\?xml .*\n<testsuites .*\n {2}<testsuite name="schism"/,
  },
  'file of metrics': { comment: HASH, shape: /^# HELP (?:leader_elections_total|schism_)/ },
  'SARIF file': { shape: /"driver": \{\s*"name": "Schism"/ },
  'CSV file': { shape: /^.*,unfinished_failovers,confirmed,backlog_ms,verdict,invariant\r?\n/ },
  'JSON log': { shape: /^\{"level":"\w+","timestamp":"[^"]+","skill":"distributed-systems"/ },
  verdict: { shape: /^\{"outcome":/ },
  'text export': { shape: /^ {4}0 +\S+ ?ms {2}/ },
  'JSON export': { shape: /^\{"header":\{"format":/ },
  'MessagePack export': { shape: /^\x84\xa6header/ },
  'ShiViz export': { shape: /^\(\?<host>\\S\+\) \(\?<clock>/ },
  // oxlint-disable-next-line no-control-regex -- the header of an ELF file of type 4
  'core file': { shape: /^\x7fELF.{12}\x04\x00/s, isBinary: true },
  /** Such as a starter or a regression file. It is the user's from the start. */
  'new file': {},
} satisfies Record<string, Marks>;

export type Format = keyof typeof FORMATS;

const SEAL =
  /^\S+ Schism wrote this ([\w ]+), and replaces it unless it is edited \((\w{16})\).*\n?/gm;

/** No sealed file is larger, and a larger one need not be read. */
const MOST_SEALED = 400_000_000;

function sealOf(body: string, format: Format): string {
  const [before, after] = (FORMATS[format] as Marks).comment ?? ['', ''];
  const hash = process.getBuiltinModule('node:crypto').createHash('sha256');
  const sum = hash.update(body, 'latin1').digest('hex').slice(0, 16);
  const words = `Schism wrote this ${format}, and replaces it unless it is edited (${sum}).`;
  return `${before}${words}${after}\n`;
}

export const isSealed = (format: Format): boolean => 'comment' in FORMATS[format];

/** Each character is one byte. Git may have changed the line endings. */
const textOf = (bytes: Buffer): string => bytes.toString('latin1').replaceAll('\r\n', '\n');

/** The content of a file of a sealed format. It loses the seal of a file that it was made from. */
export function sealed(content: Buffer, format: Format): Buffer {
  const body = content
    .toString('latin1')
    .replaceAll(SEAL, '')
    .replace(/(?<!\n)$/, '\n');
  const seal = sealOf(body.replaceAll('\r\n', '\n'), format);
  return Buffer.from(body + seal, 'latin1');
}

export function isMarkedByTime(format: Format): boolean {
  const { shape, isBinary = false } = FORMATS[format] as Marks;
  return shape !== undefined && !isBinary && !isSealed(format);
}

/** The microseconds within the second. They depend on the size, in case a tool keeps the time. */
const markOf = (size: number): number => (size * 7919 + 314_159) % 1_000_000;

/** Call it after the last write. */
export function markByTime(path: string): void {
  const { size, atime, mtimeMs } = statSync(path);
  // Half a microsecond more survives the rounding of a float.
  utimesSync(path, atime, Math.floor(mtimeMs / 1000) + (markOf(size) + 0.5) / 1e6);
}

function hasMark(path: string): boolean {
  const { size, mtimeNs, ctimeNs } = statSync(path, { bigint: true });
  // A file system with coarse times cannot keep a mark, so there the shape must do.
  if (ctimeNs % 1_000_000n === 0n && mtimeNs % 1_000_000n === 0n) return true;
  return Number((mtimeNs / 1000n) % 1_000_000n) === markOf(Number(size));
}

const formats = Object.keys(FORMATS) as Format[];

/** The format that a file begins like, even if it is incomplete or edited. */
export function shapeOf(path: string): Format | null {
  const head = Buffer.from(peek(path) ?? []).toString('latin1');
  return formats.find((one) => (FORMATS[one] as Marks).shape?.test(head)) ?? null;
}

/** The format in which Schism has written this file. Null if it is missing, or is the user's. */
export function ownFormatOf(path: string): Format | null {
  if (peek(path) === null) return null;
  const shaped = shapeOf(path);
  if (shaped !== null && isMarkedByTime(shaped)) return hasMark(path) ? shaped : null;
  if ((shaped !== null && !isSealed(shaped)) || statSync(path).size > MOST_SEALED) return shaped;
  const text = textOf(readFileSync(path));
  const last = [...text.matchAll(SEAL)].at(-1);
  if (last === undefined) return shaped;
  const format = formats.find((one) => one === last[1]);
  const body = text.slice(0, last.index);
  return format !== undefined && text === body + sealOf(body, format) ? format : null;
}

/** Why a file of this format may not take the place of `path`. Null if it may. */
export function whyInTheWay(path: string, format: Format): string | null {
  const stats = statSync(path, { throwIfNoEntry: false });
  // Nothing is lost in a device, a pipe or an empty file.
  if (stats?.isFile() !== true || stats.size === 0) return null;
  const found = ownFormatOf(path);
  if (found === format) return null;
  if (found !== null) return `it is a file of another format (${found})`;
  return 'it is not a file that Schism has written, or it was edited';
}
