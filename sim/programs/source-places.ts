/** From places in compiled code to places in the files that people wrote. */
import { SourceMap } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Bundle } from './bundle-inside.ts';
import { placeOf } from './code/located.ts';
import { runtime } from './runtime.ts';

interface Script extends Bundle {
  /** Parsed when somebody first asks: few programs throw. */
  parsed?: SourceMap;
  readonly places: Map<string, string>;
}
const scripts = new Map<string, Script>();
/** Sources that are no files: the bundler has written them. */
const NO_FILE = /^[\w-]{2,}:|<stdin>$/;

/** The name of a text's script: its place, with a number when another project has that one. */
export function scriptName(bundle: Bundle): string {
  for (let count = 1; ; count++) {
    const name = count === 1 ? bundle.file : `${bundle.file}~${count}`;
    const known = scripts.get(name);
    if (known === undefined) scripts.set(name, { ...bundle, places: new Map() });
    if (known === undefined || (known.code === bundle.code && known.map === bundle.map))
      return name;
  }
}

/** The end of a script that tells debuggers of the files of which it is made; '' if nobody asks. */
export function mapForDebuggers({ map, folders: [root = ''] = [] }: Bundle): string {
  if (map === undefined || !runtime.isInspected) return '';
  const data = JSON.parse(map) as { sources: string[] };
  const sources = data.sources.map((source) =>
    NO_FILE.test(source) ? source : pathToFileURL(resolve(root, source)).href,
  );
  const text = Buffer.from(JSON.stringify({ ...data, sources })).toString('base64');
  return `\n//# sourceMappingURL=data:application/json;base64,${text}`;
}

/** `worker.ts:12:26`; null: the place is in no file of a program. */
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
