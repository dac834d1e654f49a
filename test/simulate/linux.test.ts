/** `machine: linux`: for each harsh behaviour, what it leaves out and what it keeps. */
import { describe, expect, test } from 'vitest';
import { cli } from '../cli/harness.ts';
import { messages, NET, scenarioFiles, smallSplit, type Case } from './linux-programs.ts';
import { slow } from '../helpers/slow.ts';

const { folder, scenario } = scenarioFiles();

/** Runs `first` on a new machine, and throws after a crash if `isWrong` holds. */
function store(first: string, isWrong: string) {
  return {
    server: `import fs from 'node:fs';
      const sync = (path) => fs.fsyncSync(fs.openSync(path, 'r'));
      const read = (path) => (fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : null);
      if (read('/data/old') === null) {
        fs.writeFileSync('/data/old', 'old', { flush: true });
        fs.mkdirSync('/data/other');
        sync('/data');
        setTimeout(() => { ${first} }, 100);
      } else if (${isWrong}) throw new Error('the files are wrong');
      setInterval(() => {}, 1000);`,
  };
}

const outage = (kind: string, atMs = 500) => [
  { at: `${atMs}ms`, [kind]: 'server' },
  { at: `${atMs + 500}ms`, restart: 'server' },
];

/** What the first failing run of the seeds 1 to 12 has that Linux has not; null if all pass. */
async function rareInFailure(path: string): Promise<string[] | null> {
  const trace = `${folder}/run.msgpack`;
  for (let seed = 1; seed <= 12; seed++) {
    const { code, err } = await cli(['run', path, '-s', `${seed}`, '-o', trace, '--no-html', '-q']);
    if (code === 0) continue;
    expect(code, err).toBe(1);
    const { needs, violation } = JSON.parse((await cli(['explain', trace, '--json'])).out);
    expect(violation.message).toMatch(/not one message|files are wrong|as expected/);
    return needs.map((need: { code: string }) => need.code);
  }
  return null;
}

const onlyByDefault: [string, string, Case][] = [
  ['a split of seven bytes', 'split-segment', smallSplit],
  [
    'a split on loopback',
    'split-segment',
    {
      programs: {
        server: Object.values(messages(4000, `socket.write('x'.repeat(4000))`))
          .join('\n')
          .replace(/(?<=\n.*)import .*?;/, '')
          .replace("'server'", "'localhost'"),
      },
      on: ['split_writes'],
    },
  ],
  [
    'a synced new file that loses its name',
    'lost-name',
    {
      programs: store(
        `fs.writeFileSync('/data/new', 'x', { flush: true });`,
        `read('/data/new') === null`,
      ),
      faults: outage('crash'),
      on: ['strict_sync'],
    },
  ],
  [
    'a name that is lost after 5 s',
    'lost-name',
    {
      programs: store(`fs.mkdirSync('/data/new');`, `!fs.existsSync('/data/new')`),
      faults: outage('crash', 6000),
      on: ['strict_sync'],
      duration: '8s',
    },
  ],
  [
    'a later name that overtakes an earlier one',
    'reordered-names',
    {
      programs: store(
        `fs.writeFileSync('/data/a', ''); fs.writeFileSync('/data/other/b', '');`,
        `read('/data/a') === null && read('/data/other/b') !== null`,
      ),
      faults: outage('crash'),
      on: ['strict_sync', 'partial_write_back'],
    },
  ],
  [
    'a replaced file that is empty',
    'rename-before-data',
    {
      programs: store(
        `fs.writeFileSync('/data/tmp', 'new'); fs.renameSync('/data/tmp', '/data/old');
        sync('/data');`,
        `!['old', 'new'].includes(read('/data/old'))`,
      ),
      faults: outage('crash'),
      on: ['strict_sync'],
    },
  ],
];

const alsoOnLinux: [string, Case][] = [
  [
    'a split of 4,000 bytes',
    { programs: messages(4000, `socket.write('x'.repeat(4000))`), on: ['split_writes'] },
  ],
  [
    'a split between two small writes',
    { programs: messages(4, `socket.write('ab'); socket.write('cd');`), on: ['split_writes'] },
  ],
  [
    'writes that are joined late',
    {
      programs: messages(2, `socket.write('ab'); setTimeout(() => socket.write('cd'), 10);`),
      on: ['joined_writes', 'late_chunks'],
    },
  ],
  [
    'a retransmission that comes after the partition has healed',
    {
      programs: {
        server: `${NET} createServer((socket) => socket.on('data', () => {
          if (performance.now() > 2150) throw new Error('not as early as expected');
        })).listen(80);`,
        client: `${NET} const socket = connect(80, 'server');
          setTimeout(() => socket.write('x'), 600);`,
      },
      faults: [{ at: '500ms', isolate: 'server', for: '1550ms' }],
      on: ['retransmit_backoff'],
    },
  ],
  [
    'asynchronous calls that overtake each other',
    {
      programs: {
        server: `import { stat } from 'node:fs/promises';
          const calls = ['/data', '/tmp'].map((path) => stat(path).then(() => path));
          const first = await Promise.race(calls);
          if (first !== '/data') throw new Error('not in the order as expected');
          setInterval(() => {}, 1000);`,
      },
      on: ['async_delays'],
    },
  ],
  [
    'a rename after the last sync that is lost',
    {
      programs: store(
        `fs.writeFileSync('/data/tmp', 'new', { flush: true });
        fs.renameSync('/data/tmp', '/data/old');`,
        `read('/data/old') !== 'new'`,
      ),
      faults: outage('crash'),
      on: ['strict_sync'],
    },
  ],
  [
    'a file that is empty after a rename to a new name',
    {
      programs: store(
        `fs.writeFileSync('/data/tmp', 'new'); fs.renameSync('/data/tmp', '/data/new');`,
        `read('/data/new') === ''`,
      ),
      faults: outage('crash'),
      on: ['strict_sync', 'partial_write_back'],
    },
  ],
];

slow.each(onlyByDefault)('%s fails only by default, as %s', async (_, code, one) => {
  expect(await rareInFailure(scenario(one))).toEqual([code]);
  expect(await rareInFailure(scenario(one, { linux: true }))).toBeNull();
});

slow.each(alsoOnLinux)('%s fails on Linux too', async (_, one) => {
  expect(await rareInFailure(scenario(one, { linux: true }))).toEqual([]);
});

describe('a port whose process is down', () => {
  const dialling = (handlers: string): Case => ({
    programs: {
      server: `${NET} createServer(() => {}).listen(80);`,
      client: `${NET} const fail = () => { throw new Error('not as expected'); };
        setTimeout(() => connect(80, 'server')${handlers}, 700);
        setInterval(() => {}, 1000);`,
    },
    faults: outage('kill'),
    on: ['proxied_ports'],
  });
  const onLinux = { linux: true, proxied_ports: undefined };

  slow('accepts only by default', async () => {
    const one = dialling(`.on('connect', fail).on('error', () => {})`);
    expect(await rareInFailure(scenario(one))).toEqual(['proxied-port']);
    expect(await rareInFailure(scenario(one, onLinux))).toBeNull();
  });

  test('refuses on Linux', async () => {
    expect(await rareInFailure(scenario(dialling(`.on('error', fail)`), onLinux))).toEqual([]);
  });
});
