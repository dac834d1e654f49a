/** Lists a file's mutants with Stryker's instrumenter, and puts a switch at the sampled ones. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';

export interface Mutant {
  /** Stays the same when other lines of the file change. */
  readonly id: string;
  readonly file: string;
  readonly line: number;
  readonly original: string;
  readonly replacement: string;
}

interface StrykerMutant {
  readonly replacement: string;
  readonly location: Record<'start' | 'end', { line: number; column: number }>;
}

interface Stryker {
  readonly Instrumenter: new (logger: object) => {
    instrument(
      files: object[],
      options: object,
    ): Promise<{ files: [{ content: string }]; mutants: StrykerMutant[] }>;
  };
}

const SILENT = { debug() {}, info() {}, warn() {}, isDebugEnabled: () => false };
const OPTIONS = { plugins: null, excludedMutations: [], ignorers: [], noHeader: true };

/**
 * The disk also runs in the realm of Node programs, which shares only classes with its host.
 * Threads and child processes of a test learn the active mutants from the environment.
 */
const SWITCH = `
const outerRealm = Uint8Array.constructor('return globalThis')();
const mutantsOfParent = new Set(outerRealm.process.env.SCHISM_ACTIVE_MUTANTS?.split(','));
const isMutantActive = outerRealm.isMutantActive ?? ((id) => mutantsOfParent.has(id));
`;

export function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 10);
}

async function instrument(file: string): Promise<{ code: string; mutants: Mutant[] }> {
  const tools = createRequire(new URL('../tools/stryker/', import.meta.url));
  const entry = pathToFileURL(tools.resolve('@stryker-mutator/instrumenter'));
  const { Instrumenter } = (await import(entry.href)) as Stryker;
  const content = readFileSync(file, 'utf8');
  const input = { name: file, content, mutate: true };
  const result = await new Instrumenter(SILENT).instrument([input], OPTIONS);
  const lines = content.split('\n');
  const ids = new Set<string>();
  const mutants = result.mutants.map(({ location: { start, end }, replacement }): Mutant => {
    const original = [...lines.slice(start.line, end.line), lines[end.line]?.slice(0, end.column)]
      .join('\n')
      .slice(start.column);
    let id = digest([file, lines[start.line], start.column, original, replacement].join('\n'));
    while (ids.has(id)) id = digest(id);
    ids.add(id);
    return { id, file, line: start.line + 1, original, replacement };
  });
  return { code: result.files[0].content, mutants };
}

/** All mutants of `files`, in a random order that `seed` decides. */
export async function shuffledMutants(files: readonly string[], seed: number): Promise<Mutant[]> {
  const ranked: { rank: string; mutant: Mutant }[] = [];
  for (const file of files) {
    const { mutants } = await instrument(file);
    ranked.push(...mutants.map((mutant) => ({ rank: digest(`${seed} ${mutant.id}`), mutant })));
  }
  return ranked.toSorted((a, b) => (a.rank < b.rank ? -1 : 1)).map(({ mutant }) => mutant);
}

/** Stryker's other switches and its counters become constants, which cost no time. */
export async function withSwitches(file: string, sample: readonly Mutant[]): Promise<string> {
  const { code, mutants } = await instrument(file);
  const switched = code
    // Stryker prints `(count as number)++` without its parentheses.
    .replaceAll(/ as number(?=\+\+|--| [+-]=)/g, '')
    .replaceAll(/stryCov_\w+\([^)]*\)/g, '0')
    .replaceAll(/stryMutAct_\w+\("(\d+)"\)/g, (_call, index: string) => {
      const sampled = sample.find(({ id }) => id === mutants[Number(index)]?.id);
      return sampled === undefined ? 'false' : `isMutantActive('${sampled.id}')`;
    });
  return SWITCH + switched;
}
