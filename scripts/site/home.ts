/** The home page, and the pages of the viewer that it shows or links to. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pageOf } from '../../sim/report/viewer/index.ts';

/** The layout is in scripts/tools/site-theme/home-page.vue. */
const HOME = '---\nlayout: HomePage\nsidebar: false\n---\n';
const SAMPLE = 'traces/raft/commit-old-term.msgpack';

/** `stage` is VitePress's source folder, and must have a `public` folder. */
export function writeHome(root: string, stage: string): void {
  const live = pageOf({ traces: [], live: 'raft' });
  const style = readFileSync(join(import.meta.dirname, 'cluster.css'), 'utf8');
  const cluster = live.replace(/<\/body>\s*<\/html>\s*$/, (end) => `<style>${style}</style>${end}`);
  writeFileSync(join(stage, 'index.md'), HOME);
  writeFileSync(join(stage, 'public/live.html'), live);
  writeFileSync(join(stage, 'public/cluster.html'), cluster);
  const view = ['view', SAMPLE, '--html', join(stage, 'public/report.html')];
  execFileSync(process.execPath, ['scripts/sim.mjs', ...view], { cwd: root });
}
