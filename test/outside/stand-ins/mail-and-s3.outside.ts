/** nodemailer and the AWS SDK, unchanged, against the stand-ins; S3 also against a real MinIO. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { simulate, type SimulateOptions } from '../../../sim/index.ts';
import { s3, smtp } from '../../../sim/programs/stand-ins/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { runFile } from '../../programs/run-programs.ts';
import { freePort } from '../free-port.ts';
import { amount } from '../../helpers/amount.ts';
import { firstFailure } from '../first-failure.ts';
import { copyLock } from '../locked.ts';
import { useMemoryForFiles } from '../in-memory.ts';

useMemoryForFiles();

const run = promisify(execFile);
const folder = temporaryFolder();
const file = join(folder, 'scenario.yaml');
const minio = process.env['SCHISM_MINIO'] ?? '';
if (minio === '') console.log('NOTICE: SCHISM_MINIO names no minio, so S3 is not compared with it');

beforeAll(async () => {
  cpSync(join(import.meta.dirname, 'project'), folder, { recursive: true });
  copyLock(folder, folder);
  const flags = ['--ignore-scripts', '--no-audit', '--no-fund', '--prefer-offline'];
  await run('npm', ['ci', ...flags], { cwd: folder });
}, 600_000);

/** The lines `name = JSON` of a program. */
function results(output: string): Record<string, unknown> {
  const lines = [...output.matchAll(/^(?:app: )?(.*?) = (.*)$/gm)];
  return Object.fromEntries(lines.map(([, name = '', json = '']) => [name, JSON.parse(json)]));
}

async function simulated(programs: object) {
  const scenario = JSON.stringify({ name: 'clients', programs, duration: '60s' });
  const { said, violation } = await runFile(scenario, file, '1');
  expect(violation).toBe(null);
  return results(said.join('\n'));
}

async function command(scenario: object, ...args: string[]) {
  writeFileSync(file, JSON.stringify({ name: 'clients', seed: 1, ...scenario }));
  const { code, out, err } = await cli([...args, file, '-o', `${folder}/out/`]);
  return { code, text: out + err };
}

/** Returns its address. */
async function startMinio(): Promise<string> {
  const address = `127.0.0.1:${await freePort()}`;
  const user = { MINIO_ROOT_USER: 'tester', MINIO_ROOT_PASSWORD: 'test-secret' };
  const env = { ...user, HOME: folder, MINIO_UPDATE: 'off', MINIO_BROWSER: 'off' };
  const args = ['server', '--quiet', '--address', address, join(folder, 'data')];
  const server = spawn(minio, args, { env, stdio: 'ignore' });
  onTestFinished(async () => void (server.kill() && (await once(server, 'exit'))));
  const ENDPOINT = `http://${address}`;
  const health = async () => (await fetch(`${ENDPOINT}/minio/health/cluster`)).status;
  await vi.waitFor(async () => expect(await health()).toBe(200), 60_000);
  return ENDPOINT;
}

test.skipIf(minio === '')('S3 answers as MinIO does, except where AWS differs', async () => {
  const env = { ENDPOINT: await startMinio() };
  const options = { buckets: [], access_key: 'tester', secret_key: 'test-secret' };
  const app = { run: './s3-calls.js', env: { ENDPOINT: 'http://s3:9000' } };
  // Side by side, because the real client waits for a link to expire.
  const [{ stdout }, ours] = await Promise.all([
    run(process.execPath, ['s3-calls.js'], { cwd: folder, env }),
    simulated({ s3: { run: 's3', options }, app }),
  ]);
  const real = results(stdout);
  expect(real['end']).toBe(true);
  expect(ours).toEqual({
    ...real,
    'swap missing': '404 NoSuchKey',
    'wrong checksum': '400 BadDigest',
    'complete again': real['complete'],
  });
});

const login = { user: 'shop', password: 'hunter2' };
const mailing = {
  mail: { run: 'smtp', options: { ...login, reject: ['@gone.example'], max_bytes: 10_000 } },
  app: { run: './mails.js' },
};

test('nodemailer sends over each port and login, and gets the refusals', async () => {
  const sent = { accepted: ['ada@example.com'], rejected: [] };
  const ways = ['plain', 'starttls', 'tls', 'login', 'cram-md5', 'pool'];
  expect(await simulated(mailing)).toEqual({
    ...Object.fromEntries(ways.map((way) => [way, sent])),
    'wrong password': 'EAUTH 535',
    'no login': 'EENVELOPE 530',
    unknown: 'EENVELOPE 550',
    'too large': 'EMESSAGE 552',
    Grüße: { accepted: ['ada@example.com', 'eve@example.com'], rejected: ['bob@gone.example'] },
  });
});

test('a story has one line for each mail, and no password', async () => {
  const { text } = await command({ programs: mailing, duration: '10s' }, 'run');
  expect(text).toContain('app → mail mail to ada@example.com "starttls": 250');
  expect(text).toContain('app → mail mail to ada@example.com, eve@example.com "Grüße": 250');
  expect(text).toContain('app → mail AUTH: 535');
  expect(text).not.toMatch(/EHLO|closes|reconnects|hunter|AHNob3A/);
});

test('the search finds a lost update in S3, and conditional writes pass under faults', async () => {
  writeFileSync(
    join(folder, 'rules.js'),
    `const taken = (app) => app.flatMap((one) => one.taken ?? []);
    export const always = { unique: ({ app }) => new Set(taken(app)).size === taken(app).length };
    export const sometimes = { done: ({ app }) => taken(app).length === 8 };`,
  );
  const search = (FIXED: string) => {
    const programs = {
      s3: { run: 's3', hosts: ['shop.s3.eu-west-1.amazonaws.com'] },
      app: { run: './counter.js', count: 2, env: { FIXED } },
    };
    const allowed_faults = { crash: ['s3'], kill: ['s3'], break: true, partition: true };
    const rules = { always: './rules.js', sometimes: './rules.js' };
    const scenario = { programs, allowed_faults, ...rules, duration: '10s' };
    return command(scenario, 'search', '-n', '40', '-j', '1');
  };
  const wrong = await search('no');
  expect(wrong.code, wrong.text).toBe(1);
  expect(wrong.text).toMatch(/app-\d → s3 GetObject shop\/counter: 404 NoSuchKey/);
  expect(wrong.text).toMatch(/app-\d → s3 PutObject shop\/counter \(1 byte\): 200/);
  const right = await search('yes');
  expect(right.code, right.text).toBe(0);
});

const bounds = { seed: 1, time: '10m' };

test('finally reads the mails and the objects', async () => {
  const ENDPOINT = 'http://store:9000';
  const keys = { access_key: 'tester', secret_key: 'test-secret' };
  let calls = 0;
  await simulate({
    programs: {
      mail: { run: smtp(mailing.mail.options) },
      store: { run: s3({ buckets: [], ...keys }) },
      app: { run: join(folder, 'mails.js') },
      uploader: { run: join(folder, 's3-calls.js'), env: { ENDPOINT } },
    },
    finally({ mail, store }) {
      calls++;
      expect(mail.messages).toHaveLength(7);
      expect(mail.to('Eve@example.com')).toMatchObject([
        {
          from: 'shop@example.com',
          subject: 'Grüße',
          text: '.\nHello',
          html: '<b>Hello</b>',
          attachments: [{ filename: 'a.pdf', type: 'application/pdf', size: 3000 }],
        },
      ]);
      expect(store.list('files', 'l')).toEqual(['large', 'lock']);
      const digits = { text: '0123456789', headers: { 'content-type': 'text/plain' } };
      expect(store.get('files', 'digits')).toMatchObject(digits);
      expect(store.get('files', 'none')).toBeUndefined();
      expect(store.uploads('files')).toEqual([]);
      expect(() => store.list('flies')).toThrow('bucket does not exist');
    },
    faults: [],
    machine: 'mild',
    duration: '30s',
    runs: 1,
    ...bounds,
  });
  expect(calls).toBeGreaterThan(0);
});

test('a confirmed mail is never lost or cut, but a retry can duplicate it', async () => {
  const newsletter = (check: (subjects: string[]) => void): SimulateOptions<'mail' | 'app'> => ({
    programs: { mail: { run: smtp() }, app: { run: join(folder, 'newsletter.js') } },
    faults: { crash: ['mail'], kill: ['mail'], break: true, partition: true },
    finally({ mail }) {
      for (const { text } of mail.messages) expect(text).toHaveLength(5000);
      check(mail.messages.map(({ subject }) => subject));
    },
    ...bounds,
  });
  const complete = newsletter((subjects) => expect(new Set(subjects).size).toBe(10));
  await simulate({ ...complete, runs: amount(20, 60) });
  const exact = newsletter((subjects) => expect(subjects, 'a duplicate').toHaveLength(10));
  expect(await firstFailure({ ...exact, runs: 600 }, import.meta.filename)).toContain(
    'a duplicate',
  );
});
