/** Reads the frames of a stack, with their lines in the sources. */
import { findSourceMap, type SourceMapping } from 'node:module';
import { fileURLToPath } from 'node:url';
import { packageRoot } from './root.ts';

export interface Frame {
  /** The function, or '' if it has no name. */
  readonly name: string;
  readonly file: string;
  /** Both count from 1. They are missing if only those of compiled code are known. */
  readonly line?: number;
  readonly column?: number;
}

const FRAME = /^ +at (?:async )?(?:(.*?) \((.+):(\d+):(\d+)\)|(.+):(\d+):(\d+))$/;
/** tsx names a module this way in a CommonJS package. */
const INLINED = /^data:text\/javascript,__filename%3D%22(.+?)%22/;

/** The innermost comes first. Frames of Node itself, and those without a file, are left out. */
export function framesIn(stack: string): Frame[] {
  return stack.split('\n').flatMap((text) => {
    const [, name = '', ...groups] = FRAME.exec(text) ?? [];
    const [file, line, column] = groups.filter((group) => group !== undefined);
    if (file === undefined || /^(?:node:|eval at )/.test(file)) return [];
    return [{ name, file, line: Number(line), column: Number(column) }];
  });
}

/**
 * A frame of this process, with its path and its line in the source. Test runners replace Node's
 * formatter of stacks, and map only the modules that they have loaded. A mapped frame has a plain
 * path, so any other still needs the source map that Node holds.
 */
export function inSource(frame: Frame): Frame {
  const { name, file: script, line = 1, column = 1 } = frame;
  const file = fileOf(script);
  const map = file === script ? undefined : findSourceMap(script);
  if (map === undefined) return INLINED.test(script) ? { name, file } : { ...frame, file };
  const entry: Partial<SourceMapping> = map.findEntry(line - 1, column - 1);
  const { originalSource, originalLine = 0, originalColumn = 0, generatedLine } = entry;
  // If two loaders have compiled the file, Node holds only the later map, which may not fit.
  if (originalSource === undefined || generatedLine !== line - 1) return { name, file };
  return { name, file: fileOf(originalSource), line: originalLine + 1, column: originalColumn + 1 };
}

/** Loaders may append a query to the name of a file. */
function fileOf(script: string): string {
  const inlined = INLINED.exec(script)?.[1];
  if (inlined !== undefined) return decodeURIComponent(inlined);
  return script.startsWith('file:///') ? fileURLToPath(script) : script.replace(/\?\w.*=.*$/, '');
}

/** `want (lock.ts:52:7)` */
export function frameText({ name, file, line, column }: Frame): string {
  const place = line === undefined ? file : `${file}:${line}:${column}`;
  return name === '' ? place : `${name} (${place})`;
}

/**
 * Whether the path of a frame in this package starts with one of these, such as `sim/`. Users may
 * have folders with the same names.
 */
export function isInOurs({ file }: Frame, starts: readonly string[]): boolean {
  const root = packageRoot();
  return starts
    .flatMap((start) => [start, `dist/${start}`])
    .some((start) => file.startsWith(fileURLToPath(new URL(start, root))));
}
