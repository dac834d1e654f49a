/** What the runs of one test have reached of the user's code, in this thread. */
import { dirname } from 'node:path';
import { runFact, type AnyProtocol, type RunFact } from '../../../engine/index.ts';
import { leadsOutside, relativePath } from '../../../support/io/index.ts';
import { lcovFolder, updateLcov } from './lcov.ts';
import { collectInto, GUARD_OUTCOMES, type Site } from './sites.ts';

/** The code of a program or a class. */
export interface Instrumented {
  /** The path of its main file. */
  readonly file: string;
  /** The first one is its project. */
  readonly folders: readonly string[];
  /** The set grows when a process loads a further file. */
  readonly sites: ReadonlySet<Site>;
}

export class Coverage {
  private readonly codes: readonly Instrumented[];
  private readonly testFiles: readonly string[];
  private readonly reached = new Set<number>();
  private facts: readonly RunFact[] = [];
  /** How many sites were known and reached when `facts` was made. Both only grow. */
  private countedSize = 0;

  /** The sites in `testFiles` do not count. */
  constructor(codes: readonly Instrumented[], testFiles: readonly string[] = []) {
    this.codes = codes;
    this.testFiles = testFiles;
  }

  /** What runs from now on counts, also outside a run. */
  collect(): void {
    collectInto(this.reached);
  }

  /** Returns a protocol whose runs count. */
  watch(protocol: AnyProtocol): AnyProtocol {
    const { reached } = this;
    return {
      ...protocol,
      start(durable, options, effects) {
        collectInto(reached);
        return protocol.start(durable, options, effects);
      },
      takeSteps(step, giveUp) {
        // The tests of one thread may take turns.
        collectInto(reached);
        protocol.takeSteps?.(step, giveUp);
      },
      tallied: () => this.afterRun(),
    };
  }

  /**
   * Says of each handler, function and guard whether it has run so far. A run takes steps from the
   * cache of earlier runs, so a list for that run alone would lack some. The result is the
   * same array until more is known or reached. Also updates lcov.
   */
  private afterRun(): readonly RunFact[] {
    const { codes, reached, testFiles } = this;
    const size = codes.reduce((sum, { sites }) => sum + sites.size, reached.size);
    if (size === this.countedSize) return this.facts;
    const all = new Set(codes.flatMap((code) => [...code.sites]));
    const sites = [...all].filter(({ path }) => !testFiles.includes(path));
    const folder = lcovFolder();
    if (folder !== null) updateLcov(folder, sites, reached);
    const counted = codes.filter((code) => sites.some((site) => code.sites.has(site)));
    const root = commonFolder(counted.flatMap(({ folders }) => folders[0] ?? []));
    this.countedSize = size;
    this.facts = sites.flatMap((site) => factOf(site, root, reached.has(site.id)) ?? []);
    return this.facts;
  }
}

/** Null for a site that only lcov has, and for an outcome of a guard that has not occurred. */
function factOf(site: Site, root: string, hasRun: boolean): RunFact | null {
  const { kind, name, line, column, arm, guard } = site;
  const place = () => ({ file: relativePath(root, site.path), line, column });
  if (kind === 'handler') return runFact('error-handler', { ...place(), hasRun });
  if (name !== '') return runFact('class-function', { ...place(), hasRun, name });
  const outcome = GUARD_OUTCOMES[arm];
  if (guard === undefined || outcome === undefined || !hasRun) return null;
  return runFact('class-guard', { ...place(), ...guard, outcome });
}

/** Services in separate projects may each have a `src/index.js`. */
function commonFolder(folders: readonly string[]): string {
  let [common = ''] = folders;
  for (const folder of folders) {
    while (leadsOutside(relativePath(common, folder)) && dirname(common) !== common)
      common = dirname(common);
  }
  return common;
}
