/** The secrets in a server's `start` are masked, and its other settings are not. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { secretsOfStart } from '../../sim/programs/cluster/secrets.ts';
import { programConfig } from '../../sim/scenario/schema/programs.ts';
import { maskSecrets, secretsInText } from '../../sim/support/io/index.ts';

test.each([
  'port = 1\npassword = *** # mine\n',
  'export API_TOKEN=***',
  '{"user":"administrator","apiKey":"***"}',
  "auth:\n  secret: '***'",
  'requirepass ***',
  'options: salt=***',
  "CREATE USER app IDENTIFIED BY '***';",
  'AUTH ***\r\n',
  'setup --password *** --verbose',
  "CREATE USER app PASSWORD '***';",
  '<password>***</password>',
  'token = ***{{index}}',
  '-----BEGIN EC PRIVATE KEY-----\n***\n-----END EC PRIVATE KEY-----',
  'ssl_key = /data/server.key\npassword_encryption = scram-sha-256\n# The token protects us',
])('a report shows %j (seed 1)', (shown) => {
  const isMasked = fc.property(fc.base64String({ minLength: 12 }), (secret) => {
    const text = shown.replace('***', secret);
    expect(maskSecrets(text, secretsInText(text))).toBe(shown);
  });
  fc.assert(isMasked, { seed: 1, numRuns: 10 });
});

test('files, commands and probes are all read', () => {
  const start = {
    files: { '/data/conf': 'password = in a setting', '/data/pwfile': 'a-whole-file\n' },
    init: [['setup', '--password=after-equals', '--token', 'next-argument', 'no-secret']],
    ready: [{ port: 1, send: 'AUTH in-a-probe\r\n' }],
  };
  const secrets = secretsOfStart(programConfig.parse({ run: './server', start }));
  const text = 'in a setting, a-whole-file, after-equals, next-argument, in-a-probe, no-secret';
  expect(maskSecrets(text, secrets)).toBe('***, ***, ***, ***, ***, no-secret');
});

test('a Basic header is masked if it has a known password, even if it is cut', () => {
  const header = `Basic ${btoa('app:open-sesame')}`;
  const text = `${header}, ${header.slice(0, -5)}…, Basic settings`;
  expect(maskSecrets(text, ['open-sesame'])).toBe('Basic ***, Basic ***, Basic settings');
});
