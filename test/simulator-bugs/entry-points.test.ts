/** A broken invariant of the machine is never a pass or a violation, even if it is caught. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { simulate } from 'schism';
import { reportingTo, schedules, subject } from 'schism/property';
import { afterEach, expect, onTestFinished, vi } from 'vitest';
import { simulatorBug } from '../../sim/engine/index.ts';
import { Carrier } from '../../sim/engine/network/carrier.ts';
import { NodeActions } from '../../sim/engine/nodes/effects.ts';
import { runtime } from '../../sim/programs/node/runtime.ts';
import { cli, cliProcess, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const BUG = 'simulator bug: Schism has broken its own invariant';
const folder = temporaryFolder();
const newOut = (): string => `${mkdtempSync(join(folder, 'out-'))}/`;

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

function written(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

// It damages its own clock, so that the bug is also planted in other threads and processes.
written(
  'breaking.mjs',
  `export const defaultOptions = {};
const monitor = { afterEvent: () => null, fork: () => monitor };
export const invariants = [
  { id: 'breaking/any', kind: 'always', title: 'any state', source: 'none', create: () => monitor },
];
export const protocol = {
  name: 'breaking', paper: 'none', durable: [], onMessage: {}, onRequest() {},
  observe: () => ({ role: 'member', epoch: 0, leads: false, decided: 0, applied: 0, log: null }),
  start(durable, options, effects) {
    effects.setTimer('tick', 10, 20);
    return {};
  },
  onTimer: {
    tick(state, effects) {
      const { PLANTED } = process.env;
      effects.monotonic();
      if (PLANTED !== 'none') effects.node.clock.offset -= 1000;
      try { effects.monotonic(); } catch {}
      if (PLANTED !== 'swallowed') throw new Error('an error of the protocol');
    },
  },
};`,
);
const breaking = written(
  'breaking.yaml',
  'name: breaking\nprotocol: ./breaking.mjs\ncluster_config: { nodes: 3 }\nseed: 1\nduration: 1s\n',
);

function expectInternal(result: Awaited<ReturnType<typeof cli>>, text = BUG): void {
  expect(result.out + result.err).toContain(text);
  expect(result.code).toBe(70);
}

slow('run, search, replay and shrink, if a handler swallows or replaces the error', async () => {
  const trace = join(folder, 'failed.msgpack');
  vi.stubEnv('PLANTED', 'none');
  expect(await cli(['run', breaking, '--out', trace])).toMatchObject({ code: 1 });
  for (const planted of ['swallowed', 'replaced']) {
    vi.stubEnv('PLANTED', planted);
    expectInternal(await cli(['run', breaking, '--out', newOut()]));
    expectInternal(await cli(['search', breaking, '--runs', '5', '--out', newOut()]));
    expectInternal(await cli(['replay', trace]));
    expectInternal(await cli(['shrink', trace, '--out', newOut()]));
  }
  vi.stubEnv('PLANTED', 'none');
  expect(await cli(['run', breaking, '--out', newOut()])).toMatchObject({ code: 1 });
});

slow('a search whose shrink is the first to meet the bug', async () => {
  vi.stubEnv('PLANTED', 'none');
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = Infinity;
  onTestFinished(() => void (Error.stackTraceLimit = stackTraceLimit));
  vi.spyOn(NodeActions.prototype, 'monotonic').mockImplementation(() => {
    if (/sim.shrink/.test(new Error('where').stack ?? '')) throw simulatorBug('is planted');
    return 0;
  });
  expectInternal(await cli(['search', breaking, '--runs', '5', '--jobs', '1', '--out', newOut()]));
});

slow('threads and campaigns', () => {
  vi.stubEnv('PLANTED', 'replaced');
  expectInternal(
    cliProcess(['search', breaking, '--runs', '1000', '--jobs', '2', '--out', newOut()]),
  );
  const flags = ['--seed', '1', '--runs', '20', '--jobs', '1', '--store', join(folder, 'store')];
  expectInternal(cliProcess(['campaign', 'start', breaking, ...flags]));
});

slow('a property throws the bug, and no counterexample', () => {
  const anyRun = schedules(subject({ protocol: 'raft', cluster_config: { nodes: 3 } }));
  vi.spyOn(NodeActions.prototype, 'send').mockImplementation(() => {
    throw simulatorBug('is planted');
  });
  const property = fc.property(anyRun, (run) => run.holds('raft/election-safety'));
  const options = { seed: 1, numRuns: 3, reporter: reportingTo(newOut()) };
  expect(() => fc.assert(property, options)).toThrow(/^simulator bug/);
});

const server = written(
  'server.cjs',
  `let count = 0;
require('net').createServer((socket) => {
  const name = String(++count);
  socket.on('error', () => {}).on('data', () => socket.write(name));
}).listen(80);`,
);

function scenarioWith(name: string, code: string, more = ''): string {
  written(`${name}.cjs`, `const socket = require('net').connect(80, 'server');\n${code}`);
  const programs = `{ server: { run: ./server.cjs }, app: { run: ./${name}.cjs } }`;
  const settings = 'seed: 1\nduration: 1s\nmachine: mild';
  return written(`${name}.yaml`, `name: ${name}\nprograms: ${programs}\n${settings}\n${more}`);
}

const KEEPS_WRITING = "let n = 0; setInterval(() => socket.write('part ' + n++), 100);";

slow("a program's own catch, in a command and in simulate", async () => {
  const file = scenarioWith(
    'catches',
    `Object.defineProperty(socket.link, 'room', { value: Infinity });
setTimeout(() => { try { socket.write('x'.repeat(5e6)); } catch {} }, 500);`,
  );
  expectInternal(await cli(['run', file, '--out', newOut()]), 'no more than its window');
  const programs = { server: { run: server }, app: { run: join(folder, 'catches.cjs') } };
  await expect(simulate({ programs, seed: 1, runs: 2, faults: [], out: newOut() })).rejects.toThrow(
    /^simulator bug/,
  );
});

slow('a file that is closed twice, below a handler of uncaught errors', async () => {
  const file = scenarioWith(
    'closes',
    `const fs = require('fs');
process.on('uncaughtException', () => {});
const descriptor = fs.openSync('/data/file', 'w');
setTimeout(() => fs.closeSync(descriptor), 500);`,
  );
  vi.spyOn(NodeActions.prototype, 'addWork').mockImplementation(() => {
    runtime.last?.own.modules.delete('open inodes');
  });
  expectInternal(await cli(['run', file, '--out', newOut()]), 'closed only once');
});

slow('a network that loses a segment', async () => {
  const send = Reflect.get(Carrier.prototype, 'send');
  vi.spyOn(Carrier.prototype, 'send').mockImplementation(function (this: Carrier, part) {
    if (!JSON.stringify(part.payload).includes('part 3')) send.call(this, part);
  });
  const file = scenarioWith('writes', KEEPS_WRITING);
  expectInternal(await cli(['run', file, '--out', newOut()]), 'once and in order');
});

slow('a socket that connects again gets nothing of its old connection', async () => {
  const file = scenarioWith(
    'again',
    `socket.once('connect', () => socket.write('a', () => socket.destroy()));
socket.once('close', () => socket.connect(80, 'server', () => socket.write('b')));
socket.on('data', (name) => { throw new Error('first reply: ' + name); });`,
  );
  expect((await cli(['run', file, '--out', newOut()])).out).toContain('first reply: 2');
});
