/** A right program generates a module that its project has too. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

const FILES = {
  'package.json': '{}',
  'settings.mjs': 'export default 1;',
  'app.mjs': `import { writeFileSync } from 'node:fs';
    writeFileSync(new URL('./settings.mjs', import.meta.url), 'export default 1;');
    await import('./settings.mjs');
    setInterval(() => {}, 1000);`,
  'scenario.yaml': '{ programs: { app: { run: ./app.mjs } }, duration: 2s, seed: 1 }',
};

slow('a program imports an ES module that it has written again with the same text', async () => {
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
  const { code, out, err } = await cli(['run', join(folder, 'scenario.yaml'), '--no-trace']);
  expect(code, out + err).toBe(0);
});
