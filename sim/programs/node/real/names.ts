/** What the code inside a real `node` and the code outside it agree on. */
import type { Served } from '../served/routers.ts';

/** The reports of `observe` have this one field, so that no observed name has a special meaning. */
export const OBSERVED = 'schism.observed';
/** The field of the report that says how the first process ends. The last such report counts. */
export const EXIT = 'schism.exit';
/** The field of the report with the uncaught error of a worker of `cluster`. */
export const WORKER_ERROR = 'schism.workerError';
/** The field of the report with an uncaught error that a handler of the first process gets. */
export const SWALLOWED = 'schism.swallowed';
/** Set only for the first process, which removes it. */
export const FIRST_PROCESS = 'SCHISM_FIRST_PROCESS';

/** How `schism try` looks into a service. */
export const PROBED = {
  /** A program with this variable prints sightings. */
  variable: 'SCHISM_PROBED',
  /** The body of a request with this header is watched. */
  header: 'x-schism-watch',
  /** It begins the line of a sighting. */
  mark: 'schism.sighting ',
};

export interface Sighting {
  readonly served?: Served;
  readonly isParsed?: true;
  /** The keys of a field of the body. */
  readonly read?: string[];
  /** A statement that has changed a file of SQLite. */
  readonly sql?: string;
}

export interface Exit {
  /** The stack of an uncaught error. */
  readonly error?: string;
  readonly errorCode?: string;
  /** Its event loop is empty. */
  readonly isDone?: true;
}

export const TYPESCRIPT = /\.(?:[cm]?ts|[jt]sx)$/;
export const OWN_MODULE = /^schism(?:\/observe)?$/;

const MARK = '@schism=';

/** `cjs`, `esm`: the file compiled. `bundle`: with its imports. `import`: a resolved name. */
export type Derivation = 'cjs' | 'esm' | 'bundle.cjs' | 'bundle.mjs' | `import=${string}`;

/**
 * A node reads this path to have the host derive something from a file. A compiler inside the node
 * would run at every start, and thousands of its system calls would be simulated.
 */
export const derivedPath = (file: string, what: Derivation): string => file + MARK + what;

/** The file from which a path is derived; the path itself if it is not derived. */
export function sourceOf(path: string): string {
  const at = path.indexOf(MARK, path.lastIndexOf('/'));
  return at < 0 ? path : path.slice(0, at);
}

export const derivationOf = (path: string): string =>
  path.slice(sourceOf(path).length + MARK.length);
