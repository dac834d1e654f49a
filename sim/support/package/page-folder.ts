/** Chooses where a checkout builds its pages. */
import { accessSync, constants, mkdirSync, mkdtempSync } from 'node:fs';
import { readdirSync, rmSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** Relative to the package's root. */
export const PAGES = 'sim/report/viewer/bundle';

/** The checkout may be read-only, and the user of a container may have no home either. */
export function writablePageFolder(root: string): string | null {
  for (const choose of [() => join(root, PAGES), () => cacheFolder(root), temporaryFolder]) {
    try {
      const folder = choose();
      mkdirSync(folder, { recursive: true });
      accessSync(folder, constants.W_OK);
      return folder;
    } catch {
      continue;
    }
  }
  return null;
}

/** Its name changes with the sources, because `npm install` cannot clear other users' caches. */
function cacheFolder(root: string): string {
  const hash = process.getBuiltinModule('node:crypto').createHash('sha256');
  const sources = ['sim', 'protocols', 'invariants'].flatMap((top) =>
    readdirSync(join(root, top), { recursive: true, encoding: 'utf8' }).map((path) =>
      join(top, path),
    ),
  );
  for (const path of [...sources, 'package.json']) {
    hash.update(`${path} ${statSync(join(root, path)).ctimeMs}`);
  }
  const { homedir } = process.getBuiltinModule('node:os');
  const cache = process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache');
  return resolve(cache, 'schism-pages', hash.digest('hex').slice(0, 16));
}

function temporaryFolder(): string {
  const folder = mkdtempSync(join(process.getBuiltinModule('node:os').tmpdir(), 'schism-pages-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
