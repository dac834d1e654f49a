/** Partitions that clients cross, writes that a fault cuts, and disks that start synced. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { drawTimeline, permits, type Topology } from '../../sim/faults/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openAsWritten } from '../../sim/load/run/index.ts';
import { tuned } from '../../sim/pipeline/find/tuning.ts';
import { Rng } from '../../sim/search/rng.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { runPrograms } from '../programs/run-programs.ts';

const folder = temporaryFolder();

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

describe('drawn partitions (seed 1)', () => {
  const members = ['db-1', 'db-2', 'db-3'];
  const model = { partition: members };
  const cluster = { clients: ['client'], groups: [members] };
  function drawn(topology?: Topology) {
    const rng = new Rng(1);
    const draw = (bound: number) => rng.below(bound);
    const timeline = () => drawTimeline(model, [...members, 'client'], 5_000_000, draw, topology);
    return Array.from({ length: 100 }, timeline).flat();
  }

  test('mostly leave the client on no side, and stay within the model', () => {
    const faults = drawn(cluster).map(({ fault }) => fault);
    const crossed = faults.filter((fault) => !JSON.stringify(fault).includes('client'));
    expect(crossed.length / faults.length).toBeGreaterThan(0.5);
    expect(crossed.length / faults.length).toBeLessThan(0.9);
    expect(faults.filter((fault) => !permits(model, fault))).toEqual([]);
  });

  test('cut clients off from servers that never talk to each other', () => {
    expect(drawn({ ...cluster, haveTalked: () => false })).toEqual(drawn());
  });
});

describe('a fault during a write of 20,000 bytes (seed 1)', () => {
  const programs = {
    server: `import { createServer } from 'node:net';
      createServer((socket) => {
        socket.on('error', () => {});
        setTimeout(() => socket.write('a'.repeat(20_000)), 1000 - performance.now());
        setTimeout(() => socket.end('z'), 1003 - performance.now());
      }).listen(80);`,
    reader: `import { connect } from 'node:net';
      let text = '';
      connect(80, 'server').on('data', (bytes) => (text += bytes)).on('error', () => {});
      for (const ms of [1500, 4000]) setTimeout(() => console.log(text.length, text.at(-1)), ms);`,
  };
  async function read(fault: object, machine: object) {
    const faults = [{ at: '1010ms', for: '1s', ...fault }];
    const network_assumptions = { latency_ms: 100 };
    const { said } = await runPrograms(programs, { faults, machine, network_assumptions });
    return said.map((line) => line.replace('reader: ', ''));
  }

  slow('a partition delays the later segments, and a crash loses them', async () => {
    const [head = '', whole] = await read({ isolate: 'server' }, { cut_writes: true });
    expect(Number.parseInt(head) % 1448).toBe(0);
    expect([head.at(-1), whole]).toEqual(['a', '20001 z']);
    expect(await read({ crash: 'server' }, { cut_writes: true })).toEqual([head, head]);
  });

  slow('all arrives after a kill, and in a scenario that does not ask for cuts', async () => {
    expect(await read({ kill: 'server' }, { cut_writes: true })).toEqual(['20001 z', '20001 z']);
    expect(await read({ crash: 'server' }, {})).toEqual(['20001 z', '20001 z']);
  });

  slow.each([
    ['true', 1, /Needs cut_writes: server: a fault cut a write of \d+ bytes to reader/],
    ['response.complete', 0, /no violation/i],
  ])('a search judges a reader that uses a response if %s', async (condition, code, text) => {
    const server = `import { createServer } from 'node:http';
      createServer((_, response) => response.end('a'.repeat(20_000))).listen(80);`;
    const reader = `import { get } from 'node:http';
      setInterval(() => get('http://server', { signal: AbortSignal.timeout(400) }, (response) => {
        let size = 0;
        response.on('data', ({ length }) => (size += length)).on('error', () => {});
        response.on('close', () => {
          if (${condition} && size % 20_000 !== 0) throw new Error('half a response');
        });
      }).on('error', () => {}), 500);`;
    const scenario = {
      name: 'cut',
      programs: {
        server: { run: file('server.mjs', server) },
        reader: { run: file(`reader-${code}.mjs`, reader) },
      },
      faults: { crash: 'server', partition: true },
      machine: { late_chunks: false },
      duration: '3s',
    };
    const flags = ['--seed', '1', '--runs', '30', '--jobs', '1', '--out', folder];
    const result = await cli(['search', file('cut.yaml', JSON.stringify(scenario)), ...flags]);
    expect(result.out).toMatch(text);
    expect(result.code).toBe(code);
  });
});

describe('a file that the first start does not sync', () => {
  const db = `import fs from 'node:fs';
    import { createServer } from 'node:net';
    if (fs.existsSync('/data/log')) console.log(fs.readFileSync('/data/log', 'utf8'));
    else fs.writeFileSync('/data/log', 'first');
    setTimeout(() => fs.appendFileSync('/data/log', ' later'), 100);
    createServer().listen(80);`;
  const programs = { db: { run: './db.ts', ready: { port: 80 } } };

  slow('survives a crash with synced_start, also after a kill; later writes do not', async () => {
    const faults = [
      { at: '1s', for: '10ms', kill: 'db' },
      { at: '2s', for: '10ms', crash: 'db' },
    ];
    const scenario = { programs, faults, machine: { partial_write_back: false } };
    const synced = await runPrograms({ db }, { ...scenario, disk: { synced_start: true } });
    expect(synced.said).toEqual(['db: first later', 'db: first']);
    expect((await runPrograms({ db }, scenario)).said).toEqual(['db: first later']);
  });

  slow('is synced in most runs of a search, unless the scenario decides', async () => {
    file('db.ts', db);
    async function syncedOfSeven(disk: object): Promise<number> {
      const text = JSON.stringify({ name: 'start', programs, disk });
      const opened = await openAsWritten(text, join(folder, 'start.yaml'), catalogue);
      if (!opened.ok) throw new Error(opened.problems[0]?.message);
      const seeds = Array.from({ length: 7 }, (_, seed) => String(seed));
      return seeds.filter((seed) => tuned(opened.open, seed).scenario.disk.synced_start).length;
    }
    expect(await syncedOfSeven({})).toBe(5);
    expect(await syncedOfSeven({ synced_start: false })).toBe(0);
    expect(await syncedOfSeven({ synced_start: true })).toBe(7);
  });
});
