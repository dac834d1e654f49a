/** A fix may remove the occasion of the check that found the bug. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

slow('a crash loop is fixed if the program no longer exits (seed 1)', async () => {
  const [file, trace] = [join(folder, 'loop.yaml'), join(folder, 'loop.msgpack')];
  const program = (text: string) => writeFileSync(join(folder, 'worker.mjs'), text);
  const again = () => cli(['replay', trace, '--lenient', '--allow-outside']);
  writeFileSync(file, 'programs: { worker: { run: ./worker.mjs, restart: 500ms } }');
  program('setTimeout(() => process.exit(1), 100);');
  expect((await cli(['run', file, '-s', '1', '-o', trace])).out).toContain('crash loop');
  expect((await again()).code).toBe(1);
  program('setInterval(() => {}, 1000);');
  expect((await again()).code).toBe(0);
});
