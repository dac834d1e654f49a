/** `machine: linux`: for each harsh behaviour, what it leaves out and what it keeps. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { afterAll, describe, expect, test } from 'vitest';
import { simulate } from '../../sim/index.ts';
import { behaviourNames } from '../../sim/scenario/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();
let files = 0;

function file(text: string, ending = 'mjs'): string {
  const path = `${folder}/${++files}.${ending}`;
  writeFileSync(path, text);
  return path;
}

const NET = `import { connect, createServer } from 'node:net';`;

/** The server throws unless each chunk is one message of this length. */
function messages(length: number, send: string) {
  return {
    server: `${NET} createServer((socket) => socket.on('data', (chunk) => {
      if (chunk.length !== ${length}) throw new Error('not one message');
      socket.write('k');
    })).listen(80);`,
    client: `${NET} let n = 0;
      const send = () => { if (n++ < 20) { ${send} } };
      const socket = connect(80, 'server', send).on('data', send);`,
  };
}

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

interface Case {
  readonly programs: Record<string, string>;
  readonly faults?: object[];
  /** The behaviours that the runs have. */
  readonly on: string[];
  readonly duration?: string;
}

function scenario({ programs, faults, on, duration = '3s' }: Case, more: object = {}): string {
  const runs = Object.entries(programs).map(([name, text]) => [name, { run: file(text) }]);
  const machine = Object.fromEntries(behaviourNames.map((name) => [name, on.includes(name)]));
  const all = { name: 'linux', programs: Object.fromEntries(runs), duration, faults };
  return file(JSON.stringify({ ...all, machine: { ...machine, ...more } }), 'yaml');
}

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

const smallSplit: Case = { programs: messages(7, `socket.write('{"a":1}')`), on: ['split_writes'] };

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

test.each(onlyByDefault)('%s fails only by default, as %s', async (_, code, one) => {
  expect(await rareInFailure(scenario(one))).toEqual([code]);
  expect(await rareInFailure(scenario(one, { linux: true }))).toBeNull();
});

test.each(alsoOnLinux)('%s fails on Linux too', async (_, one) => {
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

  test('accepts only by default', async () => {
    const one = dialling(`.on('connect', fail).on('error', () => {})`);
    expect(await rareInFailure(scenario(one))).toEqual(['proxied-port']);
    expect(await rareInFailure(scenario(one, onLinux))).toBeNull();
  });

  test('refuses on Linux', async () => {
    expect(await rareInFailure(scenario(dialling(`.on('error', fail)`), onLinux))).toEqual([]);
  });
});

describe('reports', () => {
  const NOTE = /This failure needs behaviour that is allowed, but rare on Linux/;
  const head = (text: string, lines = 8) => text.split('\n').slice(0, lines).join('\n');
  const saved: string[] = [];
  afterAll(() => {
    for (const stem of saved) {
      for (const end of ['yaml', 'msgpack', 'html']) rmSync(`${stem}.${end}`, { force: true });
    }
  });

  async function simulated(
    { server, client }: ReturnType<typeof messages>,
    machine: 'harsh' | 'linux',
  ) {
    const text = await simulate({
      programs: { server: { run: file(server) }, client: { run: file(client) } },
      always: { 'the names are typed': (all) => all.server.length <= 1 },
      machine,
      faults: [],
      runs: 8,
      seed: 1,
      time: '100s',
    }).then(
      () => '',
      (error: Error) => error.message,
    );
    const stem = /out\/\S+(?=\.yaml)/.exec(text)?.[0] ?? '';
    if (stem !== '') saved.push(stem);
    return { text, stem };
  }

  test('simulate, replay, explain and the page say that it needs a small split', async () => {
    const programs = messages(7, `socket.write('{"a":1}')`);
    const { text, stem } = await simulated(programs, 'harsh');
    expect(head(text, 5)).toMatch(NOTE);
    expect(head(text, 5)).toMatch(/7 bytes[^]*In production[^]*machine: linux[^]*split_writes/);
    for (const command of ['replay', 'explain']) {
      expect(head((await cli([command, `${stem}.msgpack`])).out)).toMatch(NOTE);
      const { needs } = JSON.parse((await cli([command, `${stem}.msgpack`, '--json'])).out);
      expect(needs).toMatchObject([{ code: 'split-segment', bytes: 7, count: 1, isNeeded: true }]);
    }
    expect(readFileSync(`${stem}.html`, 'utf8')).toMatch(NOTE);
    expect((await simulated(programs, 'linux')).text).toBe('');
  });

  test('the shrinker prefers a split that Linux makes', async () => {
    const { text } = await simulated(messages(2000, `socket.write('x'.repeat(2000))`), 'harsh');
    expect(text).toMatch(/Needs split_writes: .* cut after 1448/);
    expect(text).not.toContain('rare on Linux');
  });

  test('search says it, and takes --machine', async () => {
    const search = ['search', scenario(smallSplit), '-s', '1', '--runs', '4', '--jobs', '1'];
    const args = [...search, '--faults', 'none', '-o', `${folder}/`];
    expect(head((await cli(args)).out)).toMatch(NOTE);
    expect(await cli([...args, '--machine', 'linux'])).toMatchObject({ code: 0 });
    const wrong = await cli([...args, '--machine', 'bsd']);
    expect(wrong).toMatchObject({ code: 2, err: expect.stringContaining('harsh, linux or mild') });
    const raft = await cli(['search', 'scenarios/split-brain.yaml', '--machine', 'linux']);
    expect(raft).toMatchObject({ code: 2, err: expect.stringContaining('programs only') });
  });
});
