/** Collects the mistakes and notes of one reading, so that the user gets all of them at once. */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { decodeText, isFile } from '../../support/io/index.ts';

export type Env = Readonly<Record<string, string>>;

/** The project's files or commands have mistakes. Each problem begins with its place. */
export class ComposeError extends Error {
  override readonly name = 'ComposeError';
  readonly problems: readonly string[];
  /** The files are right, but need a server that Schism does not simulate. */
  readonly isUnsupported: boolean;

  /** The services with problems that no other service needs, each with its first problem. */
  readonly dispensable: ReadonlyMap<string, string>;

  constructor(
    problems: readonly string[],
    isUnsupported = false,
    dispensable: ReadonlyMap<string, string> = new Map(),
  ) {
    super(problems.join('\n'));
    this.dispensable = dispensable;
    this.problems = problems;
    this.isUnsupported = isUnsupported;
  }
}

export class Findings {
  readonly problems = new Set<string>();
  /** What is skipped or done differently than in a container. */
  readonly notes = new Set<string>();
  /** Variables that env files define. */
  readonly variables: [name: string, value: string][] = [];
  /** The env files that commands load. */
  readonly envFiles = new Set<string>();

  /** `place` is `file:line`, or the key of an option. */
  problem(place: string, message: string): void {
    this.problems.add(`${place}: ${message}`);
  }
}

/** A path as messages show it. */
export const shown = (path: string): string => relative('.', path).replaceAll('\\', '/') || '.';

export const lineAt = (text: string, offset: number): number =>
  text.slice(0, offset).split('\n').length;

/** The text without BOM and with LF line ends; null if the file cannot be read. */
export function readText(path: string): string | null {
  try {
    return isFile(path) ? decodeText(readFileSync(path)) : null;
  } catch {
    return null;
  }
}

/** Looks up a name that comes from a user's file, which may be `constructor`. */
export const own = <T>(table: Readonly<Record<string, T>>, name: string): T | undefined =>
  Object.hasOwn(table, name) ? table[name] : undefined;
