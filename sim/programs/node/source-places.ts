/** Maps positions in compiled code to positions in the user's source files. */
import { SourceMap } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Bundle } from './bundle-inside.ts';
import { placeOf } from './code/located.ts';
import { runtime } from './runtime.ts';

interface Script extends Bundle {
  /** Parsed on first use, because few programs throw. */
  parsed?: SourceMap;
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
  return `\n//# sourceMappingURL=data:application/json;base64,${text}`;
}

/** Returns a place such as `worker.ts:12:26`, or null if it is not in a program's file. */
export function sourcePlace(name: string, line: number, column: number): string | null {
  const script = scripts.get(name);
  if (script?.folders === undefined) return null;
  const { file, map, folders, places } = script;
  if (map === undefined) return `${file.slice('/app/'.length)}:${line}:${column}`;
  script.parsed ??= new SourceMap(JSON.parse(map) as ConstructorParameters<typeof SourceMap>[0]);
  const found = script.parsed.findEntry(line - 1, column - 1);
  if (!('originalSource' in found) || found.generatedLine !== line - 1) return null;
  const { originalSource: source, originalLine, originalColumn } = found;
  if (NO_FILE.test(source)) return null;
  const place = places.get(source) ?? placeOf(resolve(folders[0] ?? '', source), folders);
  places.set(source, place);
  return `${place.slice('/app/'.length)}:${originalLine + 1}:${originalColumn + 1}`;
}
