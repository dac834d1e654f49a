/** What a run took from the host. A trace records it, so that `replay` can say what differs. */
import { createHash } from 'node:crypto';
import { realpathSync } from 'node:fs';
import { cpus } from 'node:os';
import { relative } from 'node:path';
import { derivedFiles, forgetHostFiles, hostBytes, hostEntry, hostNames } from './files/host.ts';
import { withOwnCode } from './files/places.ts';

/** The model of the processor, and the SHA-256 of each file or listing by its path. */
type Facts = Readonly<Record<string, string>>;

/** Libraries and compilers choose their code by the processor. No path has this form. */
const PROCESSOR = 'processor';
/** Raise the version when a change to the model moves runs. Traces without one have the first. */
const KERNEL_VERSION = '4';
const KERNEL = 'kernel';
const CHUNK = 1 << 20;
const digests = new WeakMap<object, string>();
const facts = new WeakMap<object, Facts>();
let processor: string | undefined;

const processorModel = () => (processor ??= cpus()[0]?.model.trim() ?? 'unknown');

function digestOfListing(path: string): string {
  const names = hostNames(path).toSorted((a, b) => (a < b ? -1 : 1));
  return createHash('sha256').update(names.join('/')).digest('hex');
}

/** Null if the file is missing or cannot be read. */
function digestOf(given: string): string | null {
  try {
    const path = realpathSync(given);
    const entry = hostEntry(path);
    if (entry?.kind === 'directory') return digestOfListing(path);
    if (entry?.kind !== 'file') return null;
    if (!digests.has(entry)) {
      const [bytes, hash] = [hostBytes(path), createHash('sha256')];
      for (let at = 0; at < bytes.size; at += CHUNK) hash.update(bytes.read(at, CHUNK));
      digests.set(entry, hash.digest('hex'));
    }
    return digests.get(entry) ?? null;
  } catch {
    return null;
  }
}

/** Files of the project are named as in its scenarios, so that the project can move. */
function nameOf(path: string): string {
  const here = realpathSync('.');
  return path.startsWith(`${here}/`) ? `./${relative(here, path)}` : path;
}

/** A trace has the version of Schism, wherever that is installed. */
const isSchism = (path: string) => withOwnCode(path) !== path || /\/preload-\w+\.so$/.test(path);

/** A project may lie below /usr. A new file in it, such as a trace, is no change of its code. */
function isProjectLookup(path: string): boolean {
  return hostEntry(path)?.kind !== 'file' && nameOf(path) !== path;
}

/** The same list gives the same object. */
export function hostFactsOf(files: readonly string[]): Facts {
  const known = facts.get(files) ?? {
    [PROCESSOR]: processorModel(),
    [KERNEL]: KERNEL_VERSION,
    ...Object.fromEntries(
      files
        .map(derivedFiles.sourceOf)
        .filter((path) => !isSchism(path) && !isProjectLookup(path))
        .map((path) => [nameOf(path), digestOf(path) ?? 'unreadable']),
    ),
  };
  facts.set(files, known);
  return known;
}

export interface HostDifference {
  /** `processor`, `kernel`, or the path of a file. */
  readonly name: string;
  readonly recorded: string;
  /** Null for a file that is missing. */
  readonly actual: string | null;
}

export function hostDifferences(recorded: Facts): HostDifference[] {
  forgetHostFiles();
  const own = new Map([
    [PROCESSOR, processorModel()],
    [KERNEL, KERNEL_VERSION],
  ]);
  return Object.entries({ [KERNEL]: '1', ...recorded })
    .map(([name, value]) => ({
      name,
      recorded: value,
      actual: own.get(name) ?? digestOf(name),
    }))
    .filter(({ recorded: value, actual }) => value !== (actual ?? 'unreadable'));
}
