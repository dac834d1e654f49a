/** A package that processes share neither repairs a bug nor invents one. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { writeScenario } from '../reasons/example.ts';
import { brief, inFolder, schism, verdictIn } from './table/results.ts';

const folder = temporaryFolder();

/** Two workers each take an id, but only once their server has failed. */
function scenarioWith(id: string, rule: string): string {
  const programs = { db: { run: './db.cjs' }, worker: { run: './worker.cjs', count: 2 } };
  return writeScenario(
    { programs, faults: { kill: ['db'] }, always: `./${rule}.mjs`, duration: '1s' },
    {
      'node_modules/ids/index.js': 'let count = 0; exports.next = () => ++count;',
      'node_modules/same/index.js': 'module.exports = (value) => value;',
      'db.cjs': "require('net').createServer((one) => one.on('error', () => {})).listen(80);",
      'worker.cjs': `const { observe } = require('schism/observe');
        const ids = require('ids'), same = require('same');
        observe({ id: 0 });
        setInterval(() => {}, 200);
        require('net').connect(80, 'db').on('error', () => {})
          .on('close', () => observe({ id: same(${id}) }));`,
      'unique.mjs':
        'export const always = { unique: ({ worker: [a, b] }) => !a?.id || a.id !== b?.id };',
      'first.mjs':
        'export const always = { first: ({ worker }) => worker.every(({ id }) => !(id > 1)) };',
    },
  );
}

const search = (file: string, ...more: string[]): ReturnType<typeof schism> =>
  schism(['search', file, '--seed', '1', '--runs', '14', '--json', ...more]);

slow.each(['1', '2'])('ids that only sharing makes unique fail, with %s threads', (jobs) =>
  inFolder(folder, async () => {
    const file = scenarioWith('ids.next()', 'unique');
    const kept = join(folder, `kept-${jobs}`);
    const trace = join(folder, `ids-${jobs}.msgpack`);
    const ran = await search(file, '--jobs', jobs, '--regressions', kept, '--out', trace);
    expect(brief(verdictIn(ran))).toBe('failed always/unique');
    expect(ran.err).toContain('shared the state of ids;');
    const [name = ''] = readdirSync(kept);
    expect(readFileSync(join(kept, name), 'utf8')).toContain('separate_packages');
    const replayed = await schism(['replay', trace]);
    expect(replayed.out).toMatch(/the bug happened again\n +the same run/);
  }),
);

slow.each([
  ['ids.next()', 'first', true],
  ['Math.random()', 'unique', false],
])('%s passes the rule "%s"', (id, rule, beginsAnew) =>
  inFolder(folder, async () => {
    const ran = await search(scenarioWith(id, rule), '--jobs', '1');
    expect(brief(verdictIn(ran))).toBe('passed');
    expect(ran.err.includes('testing again')).toBe(beginsAnew);
  }),
);

slow('a counter that only restarts use does not outlive its process', () =>
  inFolder(folder, async () => {
    const programs = { worker: { run: './worker.cjs' } };
    const file = writeScenario(
      { programs, faults: { kill: true }, duration: '3s' },
      {
        'node_modules/ids/index.js': 'let count = 0; exports.next = () => ++count;',
        'worker.cjs': `const fs = require('fs'), ids = require('ids');
          fs.mkdirSync(fs.existsSync('/tmp/log') ? '/tmp/log/' + ids.next() : '/tmp/log');
          setInterval(() => {}, 200);`,
      },
    );
    const ran = await search(file, '--jobs', '1');
    expect(ran.err).toContain('shared the state of ids;');
    expect(brief(verdictIn(ran))).toBe('failed programs/no-uncaught-error');
  }),
);

const faults = [{ at: '600ms', for: '100ms', kill: ['db'] }];

slow('a regression file that fails only by sharing passes', () =>
  inFolder(folder, async () => {
    const changes = { faults, separate_packages: ['same'] };
    const saved = { format: 1, invariant: 'always/first', message: '', changes, seed: '1' };
    mkdirSync('shared');
    writeFileSync('shared/a.regression', JSON.stringify(saved));
    const ran = await search(scenarioWith('ids.next()', 'first'), '-j1', '--regressions', 'shared');
    expect(ran.err).toMatch(/still fails.*testing again.*not found/s);
    expect(brief(verdictIn(ran))).toBe('passed');
  }),
);
