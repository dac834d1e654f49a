/** Maps positions in compiled code to positions in the user's source files. */
import { readFileSync } from 'node:fs';
import { SourceMap, type SourceMapping } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Bundle } from './bundle-inside.ts';
import { placeOf } from './code/located.ts';
import { columnWithout, withoutProbes } from './coverage/insertions.ts';
import { runtime } from './runtime.ts';

export interface Mapped extends Bundle {
  /** Parsed on first use, because few programs throw. */
  parsed?: SourceMap;
}

interface Script extends Mapped {
  readonly places: Map<string, string>;
}
const scripts = new Map<string, Script>();
/** Matches the virtual sources that the bundler generates. */
const NO_FILE = /^[\w-]{2,}:|<stdin>$/;

/**
 * The script name of a bundle: its simulated path, numbered if other code already has that path.
 */
export function scriptName(bundle: Bundle): string {
  for (let count = 1; ; count++) {
    const name = count === 1 ? bundle.file : `${bundle.file}~${count}`;
    const known = scripts.get(name);
    if (known === undefined) scripts.set(name, { ...bundle, places: new Map() });
    if (known === undefined || (known.code === bundle.code && known.map === bundle.map))
      return name;
  }
}

/** The inline source map to append to a script; empty unless a debugger is attached. */
export function mapForDebuggers({ map, folders: [root = ''] = [] }: Bundle): string {
  if (map === undefined || !runtime.isInspected) return '';
  const data = JSON.parse(map) as { sources: string[] };
  const sources = data.sources.map((source) =>
    NO_FILE.test(source) ? source : pathToFileURL(resolve(root, source)).href,
  );
  const text = Buffer.from(JSON.stringify({ ...data, sources })).toString('base64');
  // In one piece, Vitest would take this text for the source map of Schism's own bundle.
  return ['\n//# sourceMappingURL', `data:application/json;base64,${text}`].join('=');
}

/** Lines and columns count from 0 here, in the code without probes. */
export function mappingOf(script: Mapped, line: number, column: number): SourceMapping | null {
  if (script.map === undefined) return null;
  script.parsed ??= new SourceMap(
    JSON.parse(script.map) as ConstructorParameters<typeof SourceMap>[0],
  );
  const found = script.parsed.findEntry(line, column);
  if (!('originalSource' in found) || found.generatedLine !== line) return null;
  return NO_FILE.test(found.originalSource) ? null : found;
}

/** Returns a place such as `worker.ts:12:26`, or null if it is not in a program's file. */
export function sourcePlace(name: string, line: number, column: number): string | null {
  const script = scripts.get(name);
  if (script?.folders === undefined) return null;
  const { file, map, folders, places } = script;
  const offset = columnWithout(script.insertions, line - 1, column - 1);
  if (map === undefined) return `${file.slice('/app/'.length)}:${line}:${offset + 1}`;
  const found = mappingOf(script, line - 1, offset);
  if (found === null) return null;
  const { originalSource: source, originalLine, originalColumn } = found;
  const place = places.get(source) ?? placeOf(resolve(folders[0] ?? '', source), folders);
  places.set(source, place);
  return `${place.slice('/app/'.length)}:${originalLine + 1}:${originalColumn + 1}`;
}

/** Enough for one statement. */
const LONGEST_SOURCE = 1000;

/** The source text from that place or its line on. Null if no readable file of a program has it. */
export function sourceFrom(
  name: string,
  line: number,
  column: number,
  start: 'place' | 'line' = 'place',
): string | null {
  const isWhole = start === 'line';
  const script = scripts.get(name);
  if (script?.folders === undefined) return null;
  const offset = columnWithout(script.insertions, line - 1, column - 1);
  if (script.map === undefined)
    return textFrom(withoutProbes(script.code), line - 1, isWhole ? 0 : offset);
  const found = mappingOf(script, line - 1, offset);
  if (found === null) return null;
  try {
    const text = readFileSync(resolve(script.folders[0] ?? '', found.originalSource), 'utf8');
    return textFrom(text, found.originalLine, isWhole ? 0 : found.originalColumn);
  } catch {
    return null;
  }
}

function textFrom(text: string, line: number, column: number): string {
  return text
    .split('\n')
    .slice(line)
    .join('\n')
    .slice(column, column + LONGEST_SOURCE);
}
