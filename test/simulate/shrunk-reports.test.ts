/** What the report of a failed `simulate` says after its shrink. */
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { simulated } from '../../sim/frontends/simulate/simulated.ts';
import type { SimulateOptions } from '../../sim/frontends/simulate/options.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { savedFiles } from '../helpers/saved-files.ts';

const folder = temporaryFolder();
mkdirSync(folder, { recursive: true });
const files = {
  'package.json': '{}',
  'api.cjs': `let open = 0;
    require('http').createServer((_, response) => {
      const answer = open++ > 0 ? 'overlaps' : '';
      setTimeout(() => response.end(answer, () => open--), 150);
    }).listen(80);`,
  'sender.cjs': `const socket = require('dgram').createSocket('udp4').bind(7);
    socket.on('message', () => require('schism/observe').observe({ got: '\\x1b[31mred\\x07' }));
    setTimeout(() => socket.send(Buffer.from([1, 0, 7]), 7, 'node-2'), 10);`,
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

afterAll(() => {
  for (const name of readdirSync('out'))
    if (name.startsWith('shrunk-reports-')) rmSync(join('out', name));
});

function report(options: SimulateOptions): Promise<string> {
  const all = { faults: [], machine: 'mild', seed: 1, runs: 1, time: '10m', ...options };
  return simulated(all, join(folder, 'shrunk-reports.test.ts')).then(
    () => 'passed',
    (error: unknown) => (error as Error).message,
  );
}

const service: SimulateOptions = {
  programs: { api: { run: './api.cjs' } },
  clients: 1,
  duration: '3s',
  quiet: '100ms',
  async client({ pick, note }) {
    const answer = await (await fetch('http://api/')).text();
    note(answer || 'sold', { to: pick('ann', 'bob', 'eve') });
  },
};

slow('calls are removed although the assertion then lists fewer rows', async () => {
  const text = await report({
    ...service,
    clients: 4,
    finally({ noted }) {
      const twice = noted('overlaps');
      assert.deepEqual(twice, []);
    },
  });
  expect(text).toMatch(/^✗ finally\/passes: twice has the extra items \[\{ to: '\w+' \}\]/);
});

slow('less load does not turn one complaint of `finally` into another', async () => {
  const text = await report({
    ...service,
    finally: ({ noted }) => (noted('sold').length < 4 ? 'too few sales' : 'sold twice'),
  });
  expect(text).toMatch(/^✗ finally\/passes: finally: sold twice/);
});

test('`describe` is saved for `shrink`, and a report has no control characters', async () => {
  const text = await report({
    programs: { node: { run: './sender.cjs', count: 2 } },
    describe: (bytes) => `Vote term=${Buffer.from(bytes).readUInt16BE(1)}`,
    always: {
      quiet: ({ node = [] }) =>
        node.flatMap(({ got }) => (typeof got === 'string' ? got : []))[0] ?? true,
    },
  });
  expect(text).toContain('Vote term=7');
  expect(text).toMatch(/^✗ always\/quiet: .*red/);
  expect(text.replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
  const scenario = readFileSync(savedFiles(text).scenario, 'utf8');
  expect(scenario).toMatch(/^describe: .*\.rules\.mjs$/m);
  const rules = readFileSync(`${savedFiles(text).stem}.rules.mjs`, 'utf8');
  expect(rules).toContain('export const describe = ');
});
