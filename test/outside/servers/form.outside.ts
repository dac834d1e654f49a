/** A cluster is formed by its own tool. */
import { spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { blocks } from '../install/project.ts';
import { isSkipped, missingC } from '../languages/nodes.ts';

const folder = temporaryFolder();
const hasRedis = spawnSync('redis-server', ['--version']).status === 0;
const missing = missingC ?? (hasRedis ? null : 'apt-get install redis-server');
const example = blocks('docs/services.md', 'text').find((text) => text.includes('form:'));
const documented = parse(example ?? '') as { start: object };
// A command that is refused deletes its unfinished trace only when the process exits.
let runs = 0;
const trace = (): string => join(folder, `run-${runs}.msgpack`);

async function run(start: object, rest: object = {}): Promise<[number, string]> {
  runs += 1;
  const file = join(folder, 'cluster.yaml');
  const db = { ...documented, start: { ...documented.start, ...start } };
  writeFileSync(file, JSON.stringify({ programs: { db }, duration: '1s', ...rest }));
  const { code, out, err } = await cli([file, '--seed', '1', '--no-html', '-o', trace()]);
  return [code, out + err];
}

describe.skipIf(isSkipped('forming a cluster', missing))('the commands of form', () => {
  test("form the manual's Redis Cluster once, and the run replays", async () => {
    const faults = [{ at: '100ms', kill: 'db-1', for: '100ms' }];
    const result = await run({ warm_up: '10s' }, { faults });
    expect(result).toEqual([0, expect.stringMatching(/\b1\d{4} ms +All programs are ready/)]);
    expect((await cli(['replay', trace()])).out).toContain('the same run');
  });

  test('run in order, on the hosts that they name', async () => {
    const append = ['redis-cli', '-h', '{{first_host}}', 'append', 'order', '{{index}}'];
    const copy = ['sh', '-c', 'redis-cli set order $(redis-cli -h db-1 get order)'];
    const [code, text] = await run({
      args: ['--protected-mode', 'no'],
      form: [
        { on: 'rest', run: append },
        append,
        { on: 'all', run: append },
        { on: 'rest', run: copy },
      ],
      ready: [{ port: 6379, send: 'GET order\r\n', expect: '\n231123\r' }],
    });
    expect(code, text).toBe(0);
  });

  test.each([
    [{ form: [['sh', '-c', 'echo no $HOSTNAME; exit 4']] }, 3, /does not form[^]*code 4\s+no db-1/],
    [{ form: [['no-such-tool']] }, 2, /form needs "no-such-tool"/],
    [{ ready: undefined }, 2, /form needs a probe/],
  ])('say what is wrong with %j', async (start, code, text) => {
    expect(await run(start)).toEqual([code, expect.stringMatching(text)]);
  });
});

const COPY = 'pg_basebackup -h {{first_host}} -D $PGDATA -R -N -c fast';
const PRIMARY_AND_STANDBY = String.raw`
run: /usr/lib/postgresql/15/bin/postgres
count: 2
start:
  env: { PGDATA: /data/pg, PGUSER: postgres, PATH: '/usr/lib/postgresql/15/bin:/usr/bin' }
  files: { /data/hba.conf: "host all,replication all all trust\n" }
  init:
    - - sh
      - -c
      - |
        {{#first}}initdb -U postgres --no-sync --wal-segsize=1{{/first}}
        {{#rest}}until ${COPY}; do sleep 1; done{{/rest}}
  args: [-h, '*', -k, /tmp, --hba_file=/data/hba.conf, --shared_buffers=2MB,
    --recovery_init_sync_method=syncfs]
  form: [[sh, -c, 'psql -h localhost -c "create table s (v int)"']]
  ready: [{ port: 5432 }]
`;
const postgres = parse(PRIMARY_AND_STANDBY) as { run: string; start: object };
const lacksPostgres = missingC ?? (existsSync(postgres.run) ? null : 'apt-get install postgresql');

test.skipIf(isSkipped('a cluster of Postgres', lacksPostgres))(
  'a standby of Postgres gets the table of its primary',
  async () => {
    const { form } = postgres.start as { form: unknown[] };
    const query = "until psql -h localhost -c 'select * from s'; do sleep 1; done";
    const start = { ...postgres.start, form: [...form, { on: 'rest', run: ['sh', '-c', query] }] };
    const [code, text] = await run({}, { programs: { db: { ...postgres, start } } });
    expect(code, text).toBe(0);
  },
);

const hasEtcd = spawnSync('etcd', ['--version']).status === 0;
const lacksEtcd = missingC ?? (hasEtcd ? null : 'apt-get install etcd-server');

test.skipIf(isSkipped('a cluster of etcd', lacksEtcd))(
  "the manual's cluster of etcd becomes healthy",
  async () => {
    const scenario = blocks('docs/services.md', 'yaml').find((text) => text.includes('start:'));
    const [code, text] = await run({}, parse(scenario ?? '') as object);
    expect(code, text).toBe(0);
  },
);
