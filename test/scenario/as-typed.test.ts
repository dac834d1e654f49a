/** Texts that YAML would read as something else. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Draft, setting } from '../../sim/scenario/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';

const file = join(temporaryFolder(), 'known.yaml');

test('texts under start and workload stay as typed, and numbers stay numbers', () => {
  const draft = Draft.of(`
programs:
  db:
    vary: { VERSION: [1.10] }
    start:
      args: [3.10, &port 0x50]
      env: { ID: 12345678901234567890 }
      files: { /data/id: 007 }
      init: [[chmod, 0755]]
      ready: [{ port: *port, send: True }]
workload:
  args: [3.10, *port]
  env: { MODE: 0755 }
  rate: 1e2
  cas: False
  requests: [{ body: { value: 1.0 } }]`);
  for (const one of [draft, Draft.of(draft.with(setting({ seed: 1 })).text)]) {
    expect(one.at('programs', 'db', 'vary')).toEqual({ VERSION: ['1.10'] });
    expect(one.at('programs', 'db', 'start')).toEqual({
      args: ['3.10', '0x50'],
      env: { ID: '12345678901234567890' },
      files: { '/data/id': '007' },
      init: [['chmod', '0755']],
      ready: [{ port: 80, send: 'True' }],
    });
    expect(one.at('workload')).toEqual({
      args: ['3.10', '0x50'],
      env: { MODE: '0755' },
      rate: 100,
      cas: false,
      requests: [{ body: { value: 1 } }],
    });
  }
});

test.each([
  ['order #12 is missing', /known\.yaml:5: # begins a comment, .* only "order"/],
  ["'order #12 is missing' #412", /^$/],
  ['order # a comment', /^$/],
])('the known message %s has the warning %s', async (message, warning) => {
  writeFileSync(
    file,
    `protocol: raft # the first
cluster_config: { nodes: 3 } #1
known:
  - invariant: raft/election-safety
    message: ${message}`,
  );
  const { code, err } = await cli(['validate', file]);
  expect(err).toMatch(warning);
  expect(code).toBe(0);
});
