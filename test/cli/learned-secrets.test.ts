/** Where Schism learns a secret, and in which forms it finds one. All secrets are made up. */
import { chmodSync, cpSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { learnPassedOn } from '../../sim/load/registry/stated-secrets.ts';
import { saveImported } from '../../sim/pipeline/index.ts';
import { resolvePrograms } from '../../sim/programs/compose/index.ts';
import { programConfig } from '../../sim/scenario/schema/programs.ts';
import { learnSecretsIn, maskSecrets, rememberSettings } from '../../sim/support/io/index.ts';
import { secretsAmong, writeWhole } from '../../sim/support/io/index.ts';
import { needs } from '../helpers/needs.ts';
import { slow } from '../helpers/slow.ts';
import { savedFolders, typed } from './saved-folder.ts';

const RELEASED = join(import.meta.dirname, '../released/37887f12a');
const TOKEN = 'Vb4n9a8b7c6d5e4f3g';

beforeEach(savedFolders());
afterEach(() => vi.unstubAllEnvs());

/** The files of a folder that have the text, also in Base64. */
function filesWith(text: string, folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => {
    if (!statSync(join(folder, name)).isFile()) return false;
    const content = readFileSync(join(folder, name), 'latin1');
    const encoded = content.match(/[A-Za-z\d+/]{200,}/g) ?? [];
    return (
      content.includes(text) || encoded.some((one) => Buffer.from(one, 'base64').includes(text))
    );
  });
}

test.each([
  ['https://api/v1?units=metric&api_key=%', 'open-sesame'],
  ['Server=db;User=sa;Password=%;', 'open-sesame'],
  ['https://hooks.example.com/services/T1/%', TOKEN],
  ['https://%@git.example.com/repo', TOKEN],
  ['first-key,%', TOKEN],
  ['Bearer %', TOKEN],
])('the secret in the variable %s is masked without the rest', (value, secret) => {
  const secrets = secretsAmong([['SETTING', value.replace('%', secret)]]);
  expect(maskSecrets(`metric example.com ${secret}`, secrets)).toBe('metric example.com ***');
});

test('a secret is masked in the name of a page, and a plain word is not', () => {
  const text = `GET /reset/${TOKEN}.html HTTP/1.1 out/bookings-1.html`;
  expect(maskSecrets(text, [TOKEN, 'bookings'])).toBe(text.replace(TOKEN, '***'));
});

test('a secret is masked at any place of a text in Base64 (seed 1)', () => {
  const isMasked = fc.property(fc.string(), fc.string(), (before, after) => {
    const [start = '', end] = maskSecrets(btoa(before + TOKEN + after), [TOKEN]).split('***');
    expect(start.length).toBeLessThanOrEqual(btoa(before).length);
    expect(end?.length).toBeLessThanOrEqual(btoa(after).length + 4);
  });
  fc.assert(isMasked, { seed: 1, numRuns: 30 });
});

test.each([
  ['config/production.json', '{ "host": "a-plain-host", "apiKey": "%" }', '***'],
  ['settings.yaml', 'db: postgres://app:%@a-plain-host', '***'],
  ['secrets/db_password', '%\n', '***'],
  ['server.pem', '-----BEGIN PRIVATE KEY-----\n%\n-----END PRIVATE KEY-----', '***'],
  ['locales/en.json', '{ "password": "%" }', '%'],
  ['node_modules/a/config.json', '{ "password": "%" }', '%'],
])('what a program reads from %s as %j is shown as %j', (path, content, shown) => {
  const secret = `Vb4n${path.replaceAll(/\W/g, '').split('').toReversed().join('')}`;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content.replace('%', secret));
  learnSecretsIn(path);
  expect(maskSecrets(`a-plain-host ${secret}`)).toBe(`a-plain-host ${shown.replace('%', secret)}`);
});

test.each([
  ['{ "secret_key_base": "%" }', 'a1b2c3d4e5f60718293a', '***'],
  ['{ "key": "%" }', 'Yh7g6f5d4s3a2q1w0e9r', '***'],
  ['authorization: Bearer %', 'Zq8x7c6v5b4n3m2l1k', '***'],
  ['{ "dsn": "https://%@o1.example.com/5" }', '0f9e8d7c6b5a4f3e2d1c', '***'],
  ["DB_PASSWORD_PROD = '%'", 'let-me-in-please', '***'],
  ['{ "password": "%" }', 'hunter2', '***'],
  ['db: postgres://app:%@db', 's3cr3t', '***'],
  ['{ "key": "%" }', 'customer_number', 'customer_number'],
  ['{ "primaryKey": "%" }', 'user_id', 'user_id'],
  ['{ "primaryKey": "%" }', 'customer_id', 'customer_id'],
  ['{ "partitionKey": "%" }', 'tenant_and_day', 'tenant_and_day'],
  ['{ "primaryKey": "%" }', 'C2y6yDjf5R0ob0N8A7Cgv30V', '***'],
  ['{ "hashSalt": "%" }', 'plain-words-as-salt', '***'],
  ['use_password: %', 'False', 'False'],
  ['{ "passwordResetMs": % }', '86400000', '86400000'],
])('in the settings %s, %s is shown as %s', (content, value, shown) => {
  writeFileSync('config.yaml', content.replace('%', value));
  learnSecretsIn('config.yaml');
  expect(maskSecrets(value)).toBe(shown);
});

test('a key of the shell is learned if it begins with a slash, and a path is not', () => {
  const [key, path] = ['/Jalr9XUtnFEMI/K7MDENG+bPxRfiCY', join(process.cwd(), 'missing.json')];
  vi.stubEnv('STORE_SECRET', key);
  vi.stubEnv('STORE_CREDENTIALS', path);
  learnPassedOn(JSON.stringify({ options: { one: key, other: path } }));
  expect(maskSecrets(`${key} ${path}`)).toBe(`*** ${path}`);
});

test('a short password is a secret, unless it is a plain word', () => {
  rememberSettings(Object.entries({ DB_PASSWORD: 'Vb4n!', PASS: 'shop', KEY: 'k-1x' }), []);
  expect(maskSecrets('Vb4n! shop k-1x')).toBe('*** shop k-1x');
});

test("a secret of Compose's `environment` is learned", () => {
  const service =
    "{ image: node, volumes: ['.:/app'], working_dir: /app, command: node app.js, " +
    'environment: { X_TOKEN: Vb4n-compose } }';
  writeFileSync('app.js', '');
  writeFileSync('compose.yaml', `services: { app: ${service} }`);
  const programs = { app: programConfig.parse({ run: 'node app.js' }) };
  resolvePrograms(programs, './compose.yaml', process.cwd());
  expect(maskSecrets('Vb4n-compose')).toBe('***');
});

test('code with a secret is not copied beside a trace', () => {
  rememberSettings([['API_TOKEN', 'Vb4n-in-code']], []);
  const place = { name: 'one', out: undefined };
  expect(saveImported("send('Vb4n-in-code');", 'cjs', place)).toBeNull();
  expect(saveImported("send('postgres://app:app@db');", 'cjs', place)).not.toBeNull();
});

test('a private file stays so when it is replaced', () => {
  needs('modes of files', process.platform !== 'win32');
  writeWhole('one.md', 'report', 'old');
  chmodSync('one.md', 0o600);
  writeWhole('one.md', 'report', 'new');
  expect(statSync('one.md').mode & 0o777).toBe(0o600);
});

slow('the trace of a class refers to a secret of the shell, and replays', async () => {
  vi.stubEnv('SIGNING_KEY', 'Vb4n-of-the-shell');
  const observed = "{ role: 'follower', term: 0, log: [], commitIndex: 0, by: host.options.sign }";
  writeFileSync(
    'node.mjs',
    `export const defaultOptions = { sign: '' };
    export default (host) => {
      setTimeout(() => { throw new Error(host.options.sign); }, 5);
      return { receive() {}, observe: () => (${observed}) };
    };`,
  );
  const options = 'options: { sign: Vb4n-of-the-shell }';
  writeFileSync('c.yaml', `protocol: ./node.mjs\ncluster_config: { nodes: 3 }\n${options}`);
  const ran = await typed('run c.yaml -s 1');
  expect(ran.code, ran.out + ran.err).toBe(1);
  expect(filesWith('Vb4n', 'out')).toEqual([]);
  const replayed = await typed('replay out/c-1.msgpack');
  expect(replayed.code, replayed.out + replayed.err).toBe(0);
});

test('what is made from a trace or a journal of 0.14.0 lacks its secret', async () => {
  const secret = 'made-up-token-7d41c0';
  cpSync(join(RELEASED, 'campaigns/20270105-135920-f6c1'), 'old/one', { recursive: true });
  cpSync(join(RELEASED, 'saved/programs.msgpack'), 'old/t.msgpack');
  expect(filesWith(secret, 'old')).toHaveLength(3);
  expect((await typed('campaign merge old --store new')).code).toBe(1);
  expect((await typed('campaign report --store old --out new/report.html')).code).toBe(1);
  expect((await typed('trace export old/t.msgpack --format msgpack --out new/t')).code).toBe(0);
  expect(filesWith(secret, 'new')).toEqual([]);
});
