// Builds the page of `run --report`, with Observable Plot. An argument names another folder for it.

import { readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { licencesOf } from './bundle/bundle.mjs';
import { root, write } from './bundle/entries.mjs';
import { installExtras } from './extras.mjs';

installExtras(['@observablehq/plot']);
const folder = join(root, 'sim/report/viewer/page/study');
const { outputFiles, metafile } = await build({
  absWorkingDir: root,
  entryPoints: [join(folder, 'main.tsx')],
  bundle: true,
  minify: true,
  metafile: true,
  write: false,
  target: 'es2025',
  logLevel: 'error',
});
const licences = licencesOf(Object.keys(metafile.inputs)).replaceAll('*/', '* /');
const script = `<script>${outputFiles[0]?.text}/*\n${licences}*/</script>`;
const template = readFileSync(join(folder, 'index.html'), 'utf8');
const page = template.replace('<script src="./main.tsx"></script>', () => script);
const path = join(process.argv[2] ?? join(root, 'sim/report/viewer/bundle'), 'study.html');
const draft = `${path}.${process.pid}`;
write(draft, page);
renameSync(draft, path);
