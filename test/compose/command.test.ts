/** A command line is followed to the Node processes that it starts. */
import { spawnSync } from 'node:child_process';
import { existsSync, copyFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { joinWords, splitWords } from '../../sim/programs/compose/command/words.ts';
import { resolvePrograms } from '../../sim/programs/compose/index.ts';
import { programs } from '../../sim/scenario/index.ts';
import { linesOf, problemsOf, project, useProjects } from './project.ts';
import { slow } from '../helpers/slow.ts';
import { hasSymlinks, needsTools } from '../helpers/needs.ts';

useProjects();

const scripts = {
  prestart: 'rimraf dist && npm run migrate',
  start: 'cross-env MODE=prod node -r ./first.js server.js',
  migrate: 'knex migrate:latest',
  dev: 'nodemon --watch src --exec "ts-node -r tsconfig-paths/register" src/main.ts',
  loop: 'npm run loop',
  build: 'tsc',
  built: 'node dist/main',
};
const folder = project({
  'package.json': JSON.stringify({ name: 'shop', main: 'server.js', scripts }, null, 2),
  'server.js': '',
  'first.js': '',
  'print.js': 'console.log(JSON.stringify([process.argv.slice(2), process.env.V ?? null]))',
  'src/main.ts': '',
  'a.env': '\uFEFFV="from file" # note\r\nW=2\r\n',
  'c.env': '# note\nV="pa$word"\n',
  'apps/web/package.json': '{ "name": "@shop/web", "scripts": { "start": "node web" } }',
  'apps/web/web.js': '',
  'node_modules/knex/cli.js': '',
  'node_modules/.bin/shim': '#!/bin/sh\nexec node  "$basedir/../knex/cli.js" "$@"\n',
  'prisma/migrations/2_b/migration.sql': 'ALTER TABLE a ADD b int;',
  'prisma/migrations/1_a/migration.sql': '-- first\nCREATE TABLE a ();',
  'entry.sh': [
    '#!/bin/sh',
    'set -e',
    'cd "$(dirname "$0")"',
    'until nc -z ${DB:-db} 5432; do sleep 1; done',
    'if [ "$SEED" = yes ]; then node first.js; fi',
    'exec "$@"',
    'node never.js',
  ].join('\r\n'),
});
const bin = join(folder, 'node_modules/.bin');
for (const name of ['knex', 'serve']) {
  // On Windows, npm writes scripts in place of links.
  if (hasSymlinks) symlinkSync('../knex/cli.js', join(bin, name));
  else copyFileSync(join(bin, 'shim'), join(bin, name));
}

const resolve = (run: string, env = {}) =>
  resolvePrograms(
    programs.parse({ api: { run, env }, db: { run: 'postgres' } }),
    undefined,
    folder,
  );
const stepsOf = (run: string, env = {}) => resolve(run, env).steps.get('api') ?? [];
const MIGRATE = 'node_modules/knex/cli.js migrate:latest';

test.each([
  ['npm start', [MIGRATE, '+first.js server.js']],
  ['npm run --silent migrate -- --env "a b"', [`${MIGRATE} --env a b`]],
  ['yarn migrate --x', [`${MIGRATE} --x`]],
  ['pnpm exec knex seed:run', ['node_modules/knex/cli.js seed:run']],
  ['npx --yes knex@3 seed:run', ['node_modules/knex/cli.js seed:run']],
  ['exec ./node_modules/.bin/shim up', ['node_modules/knex/cli.js up']],
  ['yarn node server.js', ['server.js']],
  ['serve public', ['node_modules/knex/cli.js public']],
  ['if [ "$(id -u)" = 0 ]; then node first; fi; node server & tail -f log', ['server.js']],
  ['node --run start', ['+first.js server.js']],
  ['npm run dev', ['src/main.ts']],
  ['tsx watch --clear-screen=false src/main.ts 1', ['src/main.ts 1']],
  ['node --import tsx --import=./first.js --enable-source-maps .', ['+first.js server.js']],
  ['NODE_OPTIONS="--require ./first.js" nodemon -L', ['+first.js server.js']],
  ['nest start --watch', ['src/main.ts']],
  ['npm start -w apps/web', ['apps/web/web.js']],
  ['pnpm --filter @shop/web start', ['apps/web/web.js']],
  ['cd apps/web && yarn start | pino-pretty', ['apps/web/web.js']],
  ['dumb-init sh entry.sh node server.js', ['wait db:5432', 'server.js']],
  ['SEED=yes sh entry.sh node server', ['wait db:5432', 'first.js', 'server.js']],
  ['npm run build && node server & wait $!', ['server.js']],
  [
    'echo $(date); dockerize -wait tcp://db:5432 -timeout 9s node server',
    ['wait db:5432', 'server.js'],
  ],
  ['while ! pg_isready -h db; do sleep 1; done; node server', ['wait db:5432', 'server.js']],
  [
    'w() { for i in $(seq 9); do psql -h db -c "\\q" && return; done; exit 1; }; w; node server',
    ['wait db:5432', 'server.js'],
  ],
  ['R=job; case $R in web) node server;; j*|x) eval "node first";; esac', ['first.js']],
  ['wait-for-it db:5432 -t 30 -- node server.js', ['wait db:5432', 'server.js']],
  ['wait-for-it gone:1 && sleep 2 && node server.js', ['wait', 'wait 2', 'server.js']],
])('%s', (run, lines) => expect(linesOf(stepsOf(run), folder)).toEqual(lines));

test.each([
  ['node --env-file=a.env server.js', {}, 'from file'],
  ['node --env-file a.env server.js', { V: 'own' }, 'own'],
  ['dotenv -e a.env -- node server.js', { V: 'own' }, 'own'],
  ['env-cmd -f a.env node server.js', { V: 'own' }, 'from file'],
  ['dotenv --no-expand -e c.env -- node server.js', {}, 'pa$word'],
  ['node --env-file-if-exists=no.env server.js', {}, undefined],
])('the variable of %s with %o', (run, env, value) =>
  expect(stepsOf(run, env)[0]?.env['V']).toBe(value),
);

test.each([
  `A='x  y'; node print.js $A "$A" '$A' \\$A "" a\\ b"c"`,
  'V=1; node print.js ${V:+set} ${U:-a b} "${U-}" $U',
  'export V=${U:-2} && V=$V$V node print.js $V # comment',
  'set -- a "b c"; shift; f() { node print.js "$@" $#; }; f "$@" d',
  "export $(grep -v '^#' c.env | xargs) && node print.js",
  ': "${V:=4000}"; export V; node print.js ${U:=1} $U',
  'V=1; export V; (V=2); [ -n "$U" ] || test $V != 2 && node print.js',
])('as in sh: %s', (line) => {
  needsTools('sh', ...['grep', 'xargs'].filter((tool) => line.includes(tool)));
  const env = { PATH: process.env['PATH'] };
  const { stdout } = spawnSync('sh', ['-c', line], { cwd: folder, env, encoding: 'utf8' });
  const [step] = stepsOf(line);
  expect([step?.args, step?.env['V'] ?? null]).toEqual(JSON.parse(stdout));
});

test('a failure ends the command after && and set -e, but not after ; or || true', () => {
  const next = (run: string) =>
    stepsOf(run).map(({ onFailure }) => (Number.isFinite(onFailure) ? onFailure : 'end'));
  expect(next('node first && node server')).toEqual(['end', 'end']);
  expect(next('set -e; node first; node server')).toEqual(['end', 'end']);
  expect(next('node first && node first; node server')).toEqual([2, 2, 'end']);
  expect(next('node first || true && node server')).toEqual([1, 'end']);
  expect(next('if ! node first; then exit 1; fi; node server')).toEqual(['end', 'end']);
  expect(next('node first; if [ $? -ne 0 ]; then exit 1; fi; node server')).toEqual(['end', 'end']);
  expect(next('until node first; do echo again; done; node server')).toEqual([0, 0, 'end']);
  expect(next('node first || exit 1; node server')).toEqual(['end', 'end']);
});

test('the migrations of Prisma become the schema of the database', () => {
  const { programs: all, steps } = resolve('npx prisma migrate deploy && node server.js');
  expect(JSON.stringify(all['db']?.options['init'])).toMatch(/CREATE TABLE a[^]*ALTER TABLE a/);
  expect(linesOf(steps.get('api'), folder)).toEqual(['server.js']);
});

test.each([
  ['npm run built', 'package.json:11: there is no file dist/main: build the project first'],
  ['npm run strat', 'package.json has no script "strat"; did you mean start?'],
  ['npm run loop', 'package.json:9: the command calls itself without end'],
  ['cobol app.cob', 'cobol is not a Node program'],
  ['node first & node server', 'a program is one process'],
  ['node --env-file=b.env server', 'there is no env file b.env'],
  ['node "server', 'the command cannot be parsed'],
  ['echo hello', 'the command starts no Node program'],
  ['next dev', 'next dev is a server for development'],
])('%s is refused', (run, clue) =>
  expect(problemsOf(() => resolve(run))).toEqual([expect.stringContaining(clue)]),
);

test('no shell runs', () => {
  const problems = problemsOf(() => resolve('touch a; node server $(touch b) > c'));
  expect(problems.join()).toContain('needs a real shell');
  expect(['a', 'b', 'c'].filter((name) => existsSync(join(folder, name)))).toEqual([]);
});

test('any words survive quoting and splitting', () => {
  const word = fc.string({ unit: fc.constantFrom(...Array.from('a= \n\'"\\$`&;#(){}*~![]')) });
  const survives = (words: string[]) => {
    expect(splitWords(joinWords(words))).toEqual(words);
  };
  fc.assert(fc.property(fc.array(word), survives), { seed: 1, numRuns: 500 });
});

slow('any line gives steps or problems', () => {
  const pieces =
    `node npm yarn sh -c -- server.js start run env cd . [ ] [[ ]] if then fi for do done
    while nc $A \${A:- } $( ) " ' \\ && || ; | & = A=1 { f() exec nodemon dotenv set shift prisma
    db seed psql -f constructor __proto__ <<E \n nest pm2-runtime -w sleep`.split(/ +/);
  const line = fc.array(fc.constantFrom(...pieces), { minLength: 2, maxLength: 8 });
  const ends = (words: string[]) => {
    let steps = 0;
    const problems = problemsOf(() => (steps = stepsOf(`A=1 ${words.join(' ')}`).length));
    expect(steps + problems.length).toBeGreaterThan(0);
  };
  fc.assert(fc.property(line, ends), { seed: 1, numRuns: 400 });
});
