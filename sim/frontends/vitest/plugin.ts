/** Treats a simulated test as changed when a file that it depends on has changed. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Vitest, VitestPluginContext } from 'vitest/node';
import { isFile, leadsOutside, relativePath } from '../../support/io/index.ts';
import { dependenciesOf, isAffectedBy, type Dependencies } from './dependencies.ts';
import { Imports } from './imports.ts';

type Project = VitestPluginContext['project'];

/** Finds the present dependencies of each test file that uses Schism. */
type Scan = () => Promise<Map<string, Dependencies>>;

/** Each project of a run may have the plugin. The first one serves them all. */
const served = new WeakSet<Vitest['config']>();

/**
 * A plugin for Vitest's configuration: `plugins: [schism()]`. With it, watch mode, `related` and
 * `--changed` see the programs and classes that a test names, and their imports.
 */
export function schism(): { readonly name: string } {
  // The declared type names nothing of Vite, so that it fits every version.
  const plugin = { name: 'schism', configureVitest };
  return plugin;
}

async function configureVitest({ vitest }: VitestPluginContext): Promise<void> {
  const { config } = vitest;
  const isFiltered = Boolean(config.changed) || config.related !== undefined;
  if (served.has(config) || !(isFiltered || config.watch)) return;
  served.add(config);
  const scan = scannerFor(vitest);
  if (isFiltered) extendRelated(config, await scan());
  if (config.watch) watch(vitest, scan);
}

function scannerFor(vitest: Vitest): Scan {
  const importsByProject = new Map<Project, Imports>();
  return async () => {
    const tests = new Map<string, Dependencies>();
    for (const project of vitest.projects) {
      const imports = importsByProject.get(project) ?? importsIn(project);
      importsByProject.set(project, imports);
      const { testFiles } = await project.globTestFiles();
      for (const test of testFiles) {
        const dependencies = await dependenciesOf(test, process.cwd(), imports);
        if (dependencies !== null) tests.set(test, dependencies);
      }
    }
    return tests;
  };
}

function importsIn({ vite }: Project): Imports {
  const { pluginContainer } = vite.environments.ssr;
  return new Imports(async (name, from) => (await pluginContainer.resolveId(name, from))?.id);
}

/**
 * Adds the affected tests to the list of changed files. That takes a setter, because under
 * `--changed` Vitest fills the list only after its plugins have run.
 */
function extendRelated(config: Vitest['config'], tests: ReadonlyMap<string, Dependencies>): void {
  const withTests = (files: string[] | undefined): string[] | undefined => {
    if (files === undefined) return undefined;
    const affected = [...tests]
      .filter(([, used]) => files.some((file) => isAffectedBy(used, file)))
      .map(([test]) => test);
    return [...new Set([...files, ...affected])];
  };
  let related = withTests(config.related);
  Object.defineProperty(config, 'related', {
    configurable: true,
    enumerable: true,
    get: () => related,
    set(files: string[] | undefined) {
      related = withTests(files);
    },
  });
}

/** Scans again after each change, which may have added an import or a program. */
function watch(vitest: Vitest, scan: Scan): void {
  const { root } = vitest.config;
  const changed = new Set<string>();
  const hasNewContent = contentFilter();
  let previous: [string, Dependencies][] = [];

  async function update(): Promise<void> {
    const files = [...changed];
    changed.clear();
    const present = [...(await scan())];
    // Vite watches only its root folder by itself.
    const paths = present.flatMap(([, used]) => [...used.files]);
    vitest.vite.watcher.add(paths.filter((path) => leadsOutside(relativePath(root, path))));
    for (const file of files) {
      // Only the previous scan knows a file that has been deleted.
      const affected = [...previous, ...present].filter(([, used]) =>
        used.files.has(resolve(file)),
      );
      if (affected.length === 0 || !hasNewContent(file)) continue;
      for (const [test] of affected) if (isFile(test)) vitest.watcher.onFileChange(test);
    }
    previous = present;
  }

  const report = (error: unknown): void => vitest.logger.error('schism/vitest:', error);
  let updated = update().catch(report);
  vitest.vite.watcher.on('all', (_event, file) => {
    if (changed.size === 0) updated = updated.then(update).catch(report);
    changed.add(file);
  });
}

/** Skips a file that was saved unchanged. A test that writes its program would rerun for ever. */
function contentFilter(): (file: string) => boolean {
  const digests = new Map<string, string>();
  return (file) => {
    const digest = isFile(file)
      ? createHash('sha256').update(readFileSync(file)).digest('hex')
      : '';
    const isNew = digests.get(file) !== digest;
    digests.set(file, digest);
    return isNew;
  };
}
