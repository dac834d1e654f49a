/** A saved run gets its own secrets, or says that it may not. All secrets are made up. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, vi } from 'vitest';
import { simulate } from '../../sim/index.ts';
import { slow } from '../helpers/slow.ts';
import { savedFolders, typed } from './saved-folder.ts';

beforeEach(savedFolders());
afterEach(() => vi.unstubAllEnvs());

const holders = (text: string): string[] =>
  readdirSync('out', { recursive: true, withFileTypes: true })
    .filter((one) => one.isFile() && readFileSync(join(one.parentPath, one.name)).includes(text))
    .map(({ name }) => name);

async function exits(code: number, command: string): Promise<string> {
  const ran = await typed(command);
  expect(ran.code, `${command}\n${ran.out}${ran.err}`).toBe(code);
  return ran.out + ran.err;
}

/** It fails only for a password with a percent sign. */
const APP = `setTimeout(() => decodeURIComponent(process.env.DB_PASSWORD), 10);
  setInterval(() => {}, 1000);`;

const scenario = (password: string): string =>
  `programs: { app: { run: ./app.mjs, env: { DB_PASSWORD: '${password}' } } }\nduration: 100ms`;

slow('a password that only a test states is not taken from the shell (seed 1)', async () => {
  writeFileSync('app.mjs', APP);
  const programs = {
    app: { run: `${process.cwd()}/app.mjs`, env: { DB_PASSWORD: 'Km3%of-a-test' } },
  };
  const error = await simulate({ programs, faults: [], seed: 1, runs: 1 }).catch(
    (one: Error) => one,
  );
  expect((error as Error).message).toMatch(/Check fix +run \S+saved-secrets.test.ts again/);
  vi.stubEnv('DB_PASSWORD', 'Km3-of-the-shell');
  const check = 'replay out/saved-secrets-1.msgpack --lenient';
  expect(await exits(2, check)).toContain('SCHISM_DB_PASSWORD');
  vi.stubEnv('SCHISM_DB_PASSWORD', 'Km3-a-wrong-one');
  expect(await exits(3, check)).not.toContain('no longer violates');
  vi.stubEnv('SCHISM_DB_PASSWORD', 'Km3%of-a-test');
  await exits(1, check);
});

slow.each([
  ['one.yaml', scenario],
  ['.env', (password: string) => `DB_PASSWORD=${password}`],
])('a fix is confirmed only while %s is unchanged (seed 1)', async (file, textWith) => {
  writeFileSync('app.mjs', APP);
  writeFileSync('one.yaml', scenario('${secret:DB_PASSWORD}'));
  writeFileSync(file, textWith(`Km3%in-${file}`));
  await exits(1, 'run one.yaml -s 1 --out t.msgpack');
  writeFileSync('app.mjs', APP.replace('decodeURI', 'encodeURI'));
  await exits(0, 'replay t.msgpack --lenient');
  writeFileSync('app.mjs', APP);
  writeFileSync(file, textWith(`Km3-another-in-${file}`));
  expect(await exits(3, 'replay t.msgpack --lenient')).toContain('run one.yaml again');
});

slow('nor after a change of an env file that the program reads itself (seed 1)', async () => {
  writeFileSync('app.mjs', `process.loadEnvFile('.env'); ${APP}`);
  writeFileSync('one.yaml', 'programs: { app: { run: ./app.mjs } }\nduration: 100ms');
  writeFileSync('.env', 'DB_PASSWORD=Km3%of-a-program');
  await exits(1, 'run one.yaml -s 1');
  writeFileSync('.env', 'DB_PASSWORD=Km3-of-a-colleague');
  await exits(3, 'replay out/one-1.msgpack --lenient');
});

slow('the import and the option of a class are in no file (seed 1)', async () => {
  mkdirSync('sub');
  writeFileSync('sub/secrets.json', '{ "clusterToken": "Km4-Fil3Tok3n-0042" }');
  writeFileSync(
    'sub/node.mjs',
    `import settings from './secrets.json' with { type: 'json' };
    export const defaultOptions = { api_key: '' };
    export default ({ peers, send, options }) => {
      let role = 'follower';
      const hello = { type: 'Hello', token: settings.clusterToken, key: options.api_key };
      setTimeout(() => peers.forEach((peer) => send(peer, hello)), 100);
      return { receive: () => void (role = 'leader'), observe: () => ({ role, term: 1 }) };
    };`,
  );
  const keys = 'cluster_config: { nodes: 3 }, options: { api_key: Km4-Opt1onK3y }';
  writeFileSync('sub/c.yaml', `{ protocol: ./node.mjs, ${keys} }`);
  await exits(1, 'search sub/c.yaml -s 1 -j1 --max-failures 1');
  await exits(1, 'campaign start sub/c.yaml -s 1 -j1 --runs 1 --store out/store');
  expect(holders('Km4')).toEqual([]);
  await exits(0, 'replay out/c-1.msgpack');
  await exits(0, 'run out/c-1.yaml --no-trace');
});

slow('the password of a scripted request is in no file, and is replayed (seed 1)', async () => {
  const request = "{ node: n1, type: put, key: x, value: 'redis://app:Km5-in-a-url@db' }";
  const faults = `faults: [{ at: 500ms, request: ${request} }]`;
  const keys = `cluster_config: { nodes: 1 }, duration: 1s, ${faults}`;
  writeFileSync('r.yaml', `{ protocol: raft, ${keys} }`);
  await exits(0, 'run r.yaml -s 1');
  expect(holders('Km5')).toEqual([]);
  expect(holders('app:${secret:SCHISM_SECRET_1}@db')).toContain('r-1.msgpack');
  expect(await exits(0, 'replay out/r-1.msgpack')).toContain('the same run');
});
