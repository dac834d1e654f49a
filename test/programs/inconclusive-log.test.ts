/** An inconclusive result that the user must debug names a file with all that was printed. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { simulate } from '../../sim/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { needsLinux } from '../helpers/needs.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const REASON = 'wal_size is too small';
const CHATTY = `console.log('${REASON}'); for (let i = 0; i < 50; i++) console.log('cleaning up');`;
const LISTENS =
  "require('http').createServer((_, reply) => reply.writeHead(500).end()).listen(80);";
const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);

write('exits.cjs', `${CHATTY} process.exit(1);`);
write('idles.cjs', `${CHATTY} setInterval(() => {}, 60_000);`);
write('refuses.cjs', `${CHATTY} ${LISTENS}`);
write('client.mjs', "export default () => fetch('http://db/');");
write('exits.sh', `echo '${REASON}'; for i in 1 2 3 4 5 6 7 8 9; do echo cleaning; done; exit 1`);

async function logOf(name: string, fields: object, words: string[]): Promise<string> {
  const scenario = join(folder, `${name}.yaml`);
  writeFileSync(scenario, JSON.stringify({ duration: '2s', seed: 1, ...fields }));
  const flags = ['--json', '--out', join(folder, `${name}/`)];
  const { code, out, err } = await cli([...words, scenario, ...flags]);
  expect(code, out + err).toBe(3);
  const [{ data, message }] = JSON.parse(out).verdict.reasons;
  expect(message).toContain(`log: ${data.log}`);
  return readFileSync(data.log, 'utf8');
}

const neverReady = { programs: { db: { run: './idles.cjs', ready: { port: 80 } } } };

for (const words of [['run'], ['run', '--runs=2', '-j1'], ['search', '-n2', '-j1']]) {
  slow(`${words.join(' ')} leaves the log of a program that does not become ready`, async () => {
    expect(await logOf(words.join(''), neverReady, words)).toContain(`db | ${REASON}`);
  });
}

slow('a failed setup leaves its log', async () => {
  const fields = { programs: { db: { run: './refuses.cjs' } }, setup: './exits.cjs' };
  expect(await logOf('setup', fields, ['run'])).toContain(`setup | ${REASON}`);
});

slow('a service that answers no request leaves its log', async () => {
  const programs = { db: { run: './refuses.cjs' } };
  const fields = { programs, client: './client.mjs' };
  expect(await logOf('refuses', fields, ['search', '-n2', '-j1'])).toContain(`db | ${REASON}`);
});

slow('a server that exits at its start leaves its log', async () => {
  needsLinux();
  const start = { args: ['exits.sh'], ready: [{ port: 80 }] };
  const fields = { programs: { db: { run: '/bin/sh', start } } };
  expect(await logOf('server', fields, ['run'])).toContain(`db | ${REASON}`);
});

slow('the log has the prints of the step that ended the run', async () => {
  needsLinux();
  const fields = {
    programs: { db: { run: '/bin/sh', args: ['-c', `echo '${REASON}'; no-such-tool`] } },
  };
  expect(await logOf('lacks', fields, ['run'])).toContain(`db | ${REASON}`);
});

slow('simulate names the log of a failed start', async () => {
  const programs = { db: { run: join(folder, 'idles.cjs'), ready: { port: 80 } } };
  const test = simulate({ programs, runs: 2, seed: 1, out: join(folder, 'simulate/') });
  const { message } = await test.catch((error) => error);
  const [, log] = /^log: (.*)$/m.exec(message) ?? [];
  expect(readFileSync(log ?? message, 'utf8')).toContain(`db | ${REASON}`);
});

slow('--no-trace writes no log', async () => {
  write('quiet.yaml', JSON.stringify(neverReady));
  const { code, err } = await cli(['run', join(folder, 'quiet.yaml'), '--no-trace']);
  expect(code).toBe(3);
  expect(err).not.toContain('log: ');
});
