/** A saved run gets its own secrets, or says that it may not. All secrets are made up. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { damaged } from '../../sim/faults/byzantine/edits/values.ts';
import { assertFixed } from '../../sim/frontends/property/index.ts';
import { simulate } from '../../sim/index.ts';
import { formsOf, isSecretOption } from '../../sim/support/io/index.ts';
import { slow } from '../helpers/slow.ts';
import { savedFolders, typed } from './saved-folder.ts';

beforeEach(savedFolders());
afterEach(() => vi.unstubAllEnvs());

/** The text needs a sign that Base64 lacks, or the data of a page may contain it. */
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

slow('nor after a change of a file of settings (seed 1)', async () => {
  const app = APP.replace('process.env.DB_PASSWORD', "require('./config.json').password");
  writeFileSync('app.cjs', app);
  writeFileSync('one.yaml', 'programs: { app: { run: ./app.cjs } }\nduration: 100ms');
  writeFileSync('config.json', '{ "password": "Km3%of-settings" }');
  await exits(1, 'run one.yaml -s 1');
  writeFileSync('app.cjs', app.replace('decodeURI', 'encodeURI'));
  await exits(0, 'replay out/one-1.msgpack --lenient');
  writeFileSync('app.cjs', app);
  writeFileSync('config.json', '{ "password": "Km3-other-settings" }');
  expect(await exits(3, 'replay out/one-1.msgpack --lenient')).toContain('config.json:password');
});

slow('a campaign checks a fix by a search if the shell has a secret (seed 1)', async () => {
  writeFileSync('app.mjs', APP);
  writeFileSync('one.yaml', scenario('${secret:DB_PASSWORD}'));
  vi.stubEnv('DB_PASSWORD', 'Km3%of-a-campaign');
  const report = await exits(1, 'campaign start one.yaml -s 1 -j1 --runs 1 --store out/store');
  expect(report).toMatch(/Check fix .* search one.yaml/);
});

slow("an exported test passes after a fix, and says that it has today's value", async () => {
  writeFileSync('app.mjs', APP.replace('decodeURI', 'encodeURI'));
  vi.stubEnv('DB_PASSWORD', 'Km3%of-an-export');
  using log = vi.spyOn(console, 'log').mockReturnValue();
  const past = { invariant: 'programs/no-uncaught-error', seed: '1' };
  await assertFixed(scenario('${secret:DB_PASSWORD}'), past);
  expect(log).toHaveBeenCalledWith(expect.stringContaining("today's value of DB_PASSWORD"));
});

slow('a client function with a secret does not stay in the cache (seed 1)', async () => {
  writeFileSync('app.mjs', APP);
  const programs = {
    app: { run: `${process.cwd()}/app.mjs`, env: { DB_PASSWORD: 'Km6%of-a-client' } },
  };
  const client = async () => void (await Promise.resolve('Km6%of-a-client'));
  await simulate({ programs, client, faults: [], seed: 1, runs: 1 }).catch(() => {});
  expect(holders('Km6%')).toEqual([]);
  vi.stubEnv('SCHISM_DB_PASSWORD', 'Km6%of-a-client');
  const refusal = await exits(2, 'replay out/saved-secrets-1.msgpack --allow-outside');
  expect(refusal).toContain('client function was not saved');
});

slow('a lie has references to the secrets that it repeats or spoils (seed 1)', async () => {
  const token = 'Km7-Fil3Tok3n-0042';
  writeFileSync('secrets.json', JSON.stringify({ token }));
  writeFileSync(
    'node.mjs',
    `import settings from './secrets.json' with { type: 'json' };
    export default ({ peers, send }) => {
      let role = 'follower';
      const hello = { type: 'Hello', token: settings.token };
      return {
        submit: () => peers.forEach((peer) => send(peer, hello)),
        receive: (_, { token }) => void (role = token === settings.token ? 'leader' : role),
        observe: () => ({ role, term: 1 }),
      };
    };`,
  );
  const reference = (form: string): string => `'\${secret:secrets.json:token${form}}'`;
  writeFileSync(
    'lies.yaml',
    `protocol: ./node.mjs
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: [n1] }
schedule:
  - request n1 put key=x value=1
  - lie: { message: n2<-n1 Hello, field: token, value: ${reference('|damaged')} }
  - lie: { message: n2<-n1, instead: { type: Hello, token: ${reference('')} } }
  - deliver n2<-n1 Hello
  - deliver n2<-n1 Hello
  - deliver n3<-n1 Hello`,
  );
  await exits(1, 'run lies.yaml -s 1');
  await exits(1, 'search lies.yaml -s 1 --runs 1 --max-failures 1 --regressions out/kept');
  expect(holders('Km7-')).toEqual([]);
  expect(holders('${secret:secrets.json:token|damaged}')).toContain('lies-1.msgpack');
  expect(await exits(0, 'replay out/lies-1.msgpack')).toContain('the same run');
});

test('a reference can stand for each secret that a lie has spoiled', () => {
  for (const last of '089aefzAYZ-') {
    expect(formsOf(`Km8-made-up${last}`).damaged).toBe(damaged(`Km8-made-up${last}`));
  }
});

test.each([
  ['token', 'election', false],
  ['lockKey', 'resource-1', false],
  ['keys', 'accounts/alice', false],
  ['auth', 'sharedMacs', false],
  ['token', 'Km8-Tok3n-0042', true],
  ['token', 'qhzvkwpxrtmbnjfd', true],
  ['api_key', 'only-for-tests', true],
  ['password', 'open-sesame', true],
])('the option %s: %s is a secret: %s', (name, value, isSecret) => {
  expect(isSecretOption(name, value)).toBe(isSecret);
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
  expect(holders('Km4-')).toEqual([]);
  await exits(0, 'replay out/c-1.msgpack');
  await exits(0, 'run out/c-1.yaml --no-trace');
});

slow('the password of a scripted request is in no file, and is replayed (seed 1)', async () => {
  const request = "{ node: n1, type: put, key: x, value: 'redis://app:Km5-in-a-url@db' }";
  const faults = `faults: [{ at: 500ms, request: ${request} }]`;
  const keys = `cluster_config: { nodes: 1 }, duration: 1s, ${faults}`;
  writeFileSync('r.yaml', `{ protocol: raft, ${keys} }`);
  await exits(0, 'run r.yaml -s 1');
  expect(holders('Km5-')).toEqual([]);
  expect(holders('app:${secret:SCHISM_SECRET_1}@db')).toContain('r-1.msgpack');
  expect(await exits(0, 'replay out/r-1.msgpack')).toContain('the same run');
});
