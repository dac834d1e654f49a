/** Finds the line of the adapter that a message should name. */
import { readFileSync, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { BundleError } from '../../machine/index.ts';

const COMMENT = /^\s*(?:\/\/|\/?\*|#|import\b)/;

export class AdapterSource {
  /** Otherwise it is an executable that reads the requests itself. */
  readonly isModule: boolean;
  private readonly name: string;
  /** Empty for a compiled executable. */
  private readonly lines: readonly string[];

  /** Throws a `BundleError` if there is no such file. */
  constructor(folder: string, file: string) {
    const path = resolve(folder, file);
    if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) {
      throw new BundleError(`workload.adapter: there is no file ${file}`);
    }
    const bytes = readFileSync(path);
    this.name = basename(path);
    this.lines = bytes.includes(0) ? [] : bytes.toString().split('\n');
    this.isModule = /\.[cm]?[jt]s$/.test(path) && this.lines[0]?.startsWith('#!') !== true;
  }

  /** `adapter.ts:12`: where the stack leaves the adapter, or where it defines the operation. */
  placeOf(type: string, stack = ''): string {
    const line = this.lineIn(stack) ?? this.definitionOf(type);
    return line === undefined ? this.name : `${this.name}:${line}`;
  }

  /** Whether the adapter's own code has raised an error that no fault of a database explains. */
  hasBug(stack: string): boolean {
    const frames = stack.split('\n').filter((line) => /^\s+(?:at .*:\d|File ")/.test(line));
    const innermost = stack.includes('Traceback') ? frames.at(-1) : frames[0];
    if (this.lineIn(innermost ?? '') === undefined) return false;
    // `fetch` reports a failed connection as a TypeError.
    return /^(?:Reference|Type|Name|Attribute)Error: (?!fetch failed|terminated)/.test(stack);
  }

  private lineIn(stack: string): number | undefined {
    const lines = stack
      .split(this.name)
      .slice(1)
      .flatMap((rest) => /^(?::|", line )(\d+)/.exec(rest)?.[1] ?? [])
      .map(Number);
    // Python prints the innermost call last.
    return stack.includes('Traceback') ? lines.at(-1) : lines[0];
  }

  private definitionOf(type: string): number | undefined {
    const patterns =
      type === 'init' && this.isModule
        ? [/[:=].*\(\s*_?host\b|function.*\(\s*_?host\b/, /export default|module\.exports/]
        : [
            new RegExp(`\\b(?:def|function|const|async) ${type}\\b`),
            new RegExp(`(?:^|[{,])\\s*${type}\\s*[(:]`),
            new RegExp(`['"]${type}['"]`),
          ];
    return patterns
      .map((one) => 1 + this.lines.findIndex((line) => !COMMENT.test(line) && one.test(line)))
      .find((line) => line > 0);
  }
}
