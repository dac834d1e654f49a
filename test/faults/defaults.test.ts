/** A test of programs that names no faults has the same ones at every entry point. */
import { resolve } from 'node:path';
import { expect } from 'vitest';
import { simulate } from '../../sim/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { called, inFolder, lastJson, OUTCOMES, schism } from '../pipeline/table/results.ts';
import { writeScenario } from '../reasons/example.ts';

const folder = temporaryFolder();
const OBSERVE = "const { observe } = require('schism/observe'); observe({ isWrong: false });";
const RULES = 'export const always = { right: ({ app }) => app.every((one) => !one.isWrong) };';
const RUNS = 36;

type Files = { readonly 'app.cjs': string; readonly 'peer.cjs': string };

const programsIn = (place: (file: string) => string) => ({
  app: { run: place('./app.cjs') },
  peer: { run: place('./peer.cjs') },
});

async function searched(files: Files, more: object = {}) {
  const scenario = { programs: programsIn(String), always: './rules.mjs', duration: '2s', ...more };
  const file = writeScenario(scenario, { ...files, 'rules.mjs': RULES });
  const flags = `--seed 1 --runs ${RUNS} -j1 --max-failures 1 --json`.split(' ');
  return schism(['search', file, ...flags]);
}

function simulated(files: Files, more: Partial<Parameters<typeof simulate>[0]> = {}) {
  const file = writeScenario({}, files);
  return called(() =>
    simulate({
      programs: programsIn((name) => resolve(file, '..', name)),
      always: { right: ({ app = [] }) => app.every(({ isWrong }) => isWrong !== true) },
      seed: 1,
      runs: RUNS,
      maxFailures: 1,
      out: `${folder}/`,
      ...more,
    }),
  );
}

const receiving = (isWrong: string): Files => ({
  'peer.cjs': `const socket = require('dgram').createSocket('udp4').on('error', () => {});
    setInterval(() => socket.send(String(Math.random()), 7, 'app', () => {}), 40);`,
  'app.cjs': `${OBSERVE}
    const seen = new Set();
    require('dgram').createSocket('udp4').bind(7).on('message', (data) => {
      if (${isWrong}) observe({ isWrong: true });
      seen.add(String(data));
    });`,
});

/** Only the end of a process, on a machine that stays up, refuses a connection. */
const calling = (isWrong: string): Files => ({
  'peer.cjs': "require('net').createServer((one) => one.on('error', () => {}).end()).listen(80);",
  'app.cjs': `${OBSERVE}
    setInterval(() => require('net').connect(80, 'peer').resume().on('error', ({ code }) => {
      if (${isWrong}) observe({ isWrong: true });
    }), 200);`,
});

slow.each([
  ['expects no datagram twice', receiving('seen.has(String(data))'), 'failed'],
  ['accepts a datagram twice', receiving('false'), 'passed'],
  ['expects no refusal', calling("code === 'ECONNREFUSED'"), 'failed'],
  ['accepts a refusal', calling('false'), 'passed'],
])('a program that %s', (_, files, outcome) =>
  inFolder(folder, async () => {
    expect(await simulated(files, { duration: '2s' })).toMatchObject({ outcome });
    expect(OUTCOMES[(await searched(files)).code]).toBe(outcome);
  }),
);

slow('programs without datagrams get no faults of datagrams, and none beyond the list', () =>
  inFolder(folder, async () => {
    const { out } = await searched(calling('false'), { quiet: '1s' });
    const { covered } = lastJson(out) as { covered: { faults: object } };
    const kinds = Object.keys(covered.faults);
    expect(kinds).toEqual(expect.arrayContaining(['kill', 'crash', 'delay', 'pause']));
    expect(kinds.filter((kind) => /loss|duplicate|reorder|disk|drift/.test(kind))).toEqual([]);
  }),
);

slow.each([
  [12, 'failed'],
  [Infinity, 'passed'],
])('errors outlast a client that tries for %s seconds: %s', (tries, outcome) =>
  inFolder(folder, async () => {
    const files = {
      'peer.cjs': "require('http').createServer((_, response) => response.end()).listen(80);",
      'app.cjs': `${OBSERVE}
        let failed = 0;
        setInterval(async () => {
          const response = await fetch('http://peer').catch(() => null);
          failed = response?.ok ? 0 : failed + 1;
          if (failed > ${tries}) observe({ isWrong: true });
        }, 1000);`,
    };
    const result = await simulated(files, { faults: ['error-reply'], runs: 18 });
    expect(result).toMatchObject({ outcome });
  }),
);
