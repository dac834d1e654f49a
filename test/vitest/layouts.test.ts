/** In each layout of a project, a change chooses the test, and an unrelated change does not. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { dependenciesOf, isAffectedBy } from '../../sim/frontends/vitest/dependencies.ts';
import { Imports } from '../../sim/frontends/vitest/imports.ts';
import { writeWhole } from '../../sim/support/io/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { needsTools } from '../helpers/needs.ts';
import { slow } from '../helpers/slow.ts';

interface Layout {
  test?: string;
  app?: string;
  files?: Record<string, string>;
  changed: string;
}

const parent = realpathSync(temporaryFolder());
const UNRELATED = ['README.md', 'web/page.js', 'test/other.test.js', 'out/saved.yaml'];

/** Returns those of the changed file and the unrelated ones that choose the test. */
async function choosing({ test = "program('../src/app.js')", app = '', files, changed }: Layout) {
  const root = mkdtempSync(join(parent, 'project-'));
  const names = [changed, ...UNRELATED];
  for (const name of names) writeWhole(join(root, name), 'new file', '');
  const all = { 'test/a.test.js': `import 'schism';\n${test}`, 'src/app.js': app, ...files };
  for (const [name, text] of Object.entries(all)) writeWhole(join(root, name), 'new file', text);
  if ('.gitignore' in all) {
    needsTools('git');
    execFileSync('git', ['init', '-q'], { cwd: root });
  }
  const imports = new Imports(async () => undefined);
  const used = await dependenciesOf(join(root, 'test/a.test.js'), root, imports);
  return names.filter((name) => used !== null && isAffectedBy(used, join(root, name)));
}

const layouts: Record<string, Layout> = {
  'scenarios that a test lists': {
    test: "for (const name of readdirSync('scenarios')) search(join('scenarios', name))",
    files: { 'scenarios/a.yaml': 'protocol: ../lib/raft.js' },
    changed: 'lib/raft.js',
  },
  'scenarios beside the test': {
    test: "globSync('*.yaml', { cwd: import.meta.dirname }).map(search)",
    changed: 'test/a.yaml',
  },
  'the imports of a folder of jobs': {
    app: "load(join(import.meta.dirname, 'jobs'))",
    files: { 'src/jobs/mail.js': "import '../../lib/mail.js'" },
    changed: 'lib/mail.js',
  },
  'autoloaded routes': {
    app: "app.register(autoload, { dir: __dirname + '/routes' })",
    changed: 'src/routes/users/index.js',
  },
  'entities of a pattern': {
    app: "connect({ entities: [__dirname + '/**/*.entity{.ts,.js}'] })",
    changed: 'src/users/user.entity.js',
  },
  'models that their index lists': {
    app: "import './models/index.js'",
    files: { 'src/models/index.js': 'fs.readdirSync(__dirname).forEach(load)' },
    changed: 'src/models/user.js',
  },
  "a program's own migrations": {
    app: "migrate(db, { migrationsFolder: './drizzle' })",
    changed: 'drizzle/meta/_journal.json',
  },
  'a schema': { test: "postgres({ schema: '../sql' })", changed: 'sql/1.sql' },
  'a schema beside the test': { test: "postgres({ schema: '.' })", changed: 'test/1.sql' },
  'scenarios that a helper lists': {
    test: "import '../cases/index.js'",
    files: { 'cases/index.js': "readdirSync(new URL('.', import.meta.url))" },
    changed: 'cases/a.yaml',
  },
  'a folder of output in a variable': {
    test: "const out = '../web/'; simulate({ out, app: program('../src/app.js') })",
    changed: 'src/app.js',
  },
  'regression files': {
    test: "simulate({ regressions: './regressions' })",
    changed: 'test/regressions/lock/1.regression',
  },
  '.env, read by a package': { app: "import 'dotenv/config'", changed: '.env' },
  '.env, read by Node': {
    test: "program('node --env-file=config/test.env src/app.js', { cwd: '..' })",
    changed: 'config/test.env',
  },
  'a JSON file in env': {
    test: "program('../src/app.js', { env: { PRICES: '../prices.json' } })",
    changed: 'prices.json',
  },
  'createRequire without an ending': {
    app: "const load = createRequire(import.meta.url); load('./tax')",
    changed: 'src/tax.js',
  },
  'words that are also folders': {
    app: "if (mode === 'test') get('/', '/web', '.', '..', 'out', join('web', 'icon.svg'))",
    changed: 'web/icon.svg',
  },
};

slow.each(Object.entries(layouts))('%s', async (_name, layout) => {
  expect(await choosing(layout)).toEqual([layout.changed]);
});

slow.each<[string, Record<string, string>]>([
  ['node dist/server.js', { 'dist/server.js': '' }],
  ['node lib/server.js', { 'lib/server.js': '', '.gitignore': 'lib' }],
  ['../lib/server.js', { 'lib/server.js': '', 'lib/server.js.map': '' }],
  ['../src/app.js', { 'src/app.js': "import '../b.js'", 'b.js': '//# sourceMappingURL=data:' }],
  ['lib/not-built-yet.js', {}],
])('a test of built code always runs: %s', async (run, files) => {
  const layout = { test: `program('${run}', { cwd: '..' })`, files, changed: 'src/server.ts' };
  expect(await choosing(layout)).toEqual([layout.changed, ...UNRELATED]);
});
