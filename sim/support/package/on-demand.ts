/**
 * In a checkout, builds a page or installs a development dependency when it is first needed.
 * The installed package has no `scripts/`, so there nothing is ever built or installed.
 */
import { accessSync, constants, existsSync, mkdirSync } from 'node:fs';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageRoot } from './root.ts';

const PAGES = 'sim/report/viewer/bundle';
const BUILDERS = { viewer: 'build-viewer.mjs', study: 'build-study-page.mjs' } as const;

const pathOf = (file: string): string => fileURLToPath(new URL(file, packageRoot()));

/** Runs a script if it exists. It prints to standard error, which keeps `--json` intact. */
function runScript(name: string, args: readonly string[] = []): void {
  const script = pathOf(`scripts/${name}`);
  if (!existsSync(script)) return;
  const { spawnSync } = process.getBuiltinModule('node:child_process');
  spawnSync(process.execPath, [script, ...args], {
    cwd: pathOf('.'),
    // With a test runner's NODE_ENV, Vite would make a development build.
    env: { ...process.env, NODE_ENV: undefined, NODE_OPTIONS: undefined },
    stdio: ['ignore', 2, 2],
  });
}

/** In a read-only checkout, each process builds its pages in a temporary folder. */
function writablePageFolder(): string {
  try {
    mkdirSync(pathOf(PAGES), { recursive: true });
    accessSync(pathOf(PAGES), constants.W_OK);
    return pathOf(PAGES);
  } catch {
    const folder = mkdtempSync(join(process.getBuiltinModule('node:os').tmpdir(), 'schism-pages-'));
    process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
    return folder;
  }
}

let pageFolder: string | null = null;

/** Returns the path of a built page. The file is missing only if it could not be built. */
export function pageOnDemand(page: keyof typeof BUILDERS): string {
  const own = pathOf(`${PAGES}/${page}.html`);
  if (existsSync(own) || !existsSync(pathOf('scripts'))) return own;
  pageFolder ??= writablePageFolder();
  const path = join(pageFolder, `${page}.html`);
  if (!existsSync(path)) runScript(BUILDERS[page], [pageFolder]);
  return path;
}

/**
 * Installs the package of an import, if it is a missing one of `scripts/tools/extras` and the
 * importing file is in the checkout. Returns whether it did.
 */
export function installOnDemand(specifier: string, importer: string = pathOf('sim')): boolean {
  const manifest = pathOf('scripts/tools/extras/package.json');
  if (!importer.startsWith(pathOf('.')) || !existsSync(manifest)) return false;
  const extras = JSON.parse(readFileSync(manifest, 'utf8')) as { devDependencies: object };
  const names = Object.keys(extras.devDependencies);
  const name = names.find((one) => `${specifier}/`.startsWith(`${one}/`));
  if (name === undefined) return false;
  const folder = pathOf(`node_modules/${name}`);
  if (existsSync(folder)) return false;
  runScript('install-extras.mjs', [name]);
  return existsSync(folder);
}
