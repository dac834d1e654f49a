/** `npm run site [-- folder] [--base /path/] [--serve]`: gathers the pages for VitePress. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { courseOf, lessonsIn, play } from '../../sim/report/viewer/index.ts';
import { writeHome } from './home.ts';
import { pagesOf, sidebarOf } from './pages.ts';

const root = join(import.meta.dirname, '../..');
const { values, positionals } = parseArgs({
  options: { base: { type: 'string', default: '/' }, serve: { type: 'boolean' } },
  allowPositionals: true,
});
const folder = resolve(positionals[0] ?? join(root, 'site'));
// Below scripts/tools/, so that pages find Vue. VitePress empties its output, so that is here, too.
const stage = join(root, 'scripts/tools/.cache/site');

function write(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(stage, path)), { recursive: true });
  writeFileSync(join(stage, path), content);
}

rmSync(stage, { recursive: true, force: true });
for (const [path, content] of pagesOf(root)) write(path, content);

const played = [];
for (const entry of await lessonsIn(join(root, 'scenarios'))) played.push(await play(entry));
for (const { path, text } of courseOf(played, '../index.html')) {
  write(`public/lessons/${path}`, text());
}
writeHome(root, stage);

const { base, serve } = values;
write(
  '.vitepress/config.mjs',
  `import { configOf } from '../../../site-config.mjs';
export default configOf(${JSON.stringify({ base, sidebar: sidebarOf(root) })});`,
);
write('.vitepress/theme/index.mjs', "export { default } from '../../../../site-theme/index.mjs';");
const vitepress = join(root, 'scripts/tools/node_modules/vitepress/bin/vitepress.js');
execFileSync(process.execPath, [vitepress, 'build', stage], { stdio: 'inherit' });
cpSync(join(stage, '.vitepress/dist'), folder, { recursive: true });
console.log(`the site, with ${played.length} lessons, is in ${folder}`);

if (serve === true) {
  const { preview } = await import('vite');
  (
    await preview({ configFile: false, appType: 'mpa', base, build: { outDir: folder } })
  ).printUrls();
} else console.log('to read it: npm run site -- --serve');
