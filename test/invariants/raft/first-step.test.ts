/** Mutants of a small Raft are stopped at their first wrong step, and right variants pass. */
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { amount } from '../../helpers/amount.ts';
import { slow } from '../../helpers/slow.ts';
import { brief, examplesIn, verdictIn } from '../../pipeline/evidence/verdict-of.ts';

const folder = temporaryFolder();
copyFileSync(join(import.meta.dirname, 'small-raft.mjs'), join(folder, 'raft.mjs'));

writeFileSync(
  join(folder, 'server.mjs'),
  `import { createSocket } from 'node:dgram';
  import * as fs from 'node:fs';
  import { hostname } from 'node:os';
  import { fresh, onMessage, onTimeout } from './raft.mjs';
  const { mistake, reports, hasVoters } = JSON.parse(process.argv[2]);
  const state = fresh();
  if (fs.existsSync('state')) Object.assign(state, JSON.parse(fs.readFileSync('state', 'utf8')));
  if (mistake === 'forgets') Object.assign(state, { votedFor: null, log: [] });
  const socket = createSocket('udp4').bind(7000);
  const directory = fs.openSync('.', 'r');
  const outbox = [];
  let timer;
  const host = {
    self: hostname(), nodes: ['n1', 'n2', 'n3'], mistake, adoptsLeader: mistake === '',
    send: (to, message) => outbox.push([to, JSON.stringify([host.self, message])]),
    wait(least, most) {
      clearTimeout(timer);
      const ms = least + Math.random() * (most - least);
      timer = setTimeout(() => handle(() => onTimeout(state, host)), ms);
    },
  };
  const voters = hasVoters ? { electorates: [host.nodes] } : {};
  const report = () => console.error('schism: ' + JSON.stringify({ ...state, ...voters }));
  let queue = Promise.resolve();
  function handle(step) {
    queue = queue.then(async () => {
      step();
      if (reports === 'before the sync') report();
      const { term, votedFor, log } = state;
      await fs.promises.writeFile('next', JSON.stringify({ term, votedFor, log }), { flush: true });
      fs.renameSync('next', 'state');
      fs.fsyncSync(directory);
      if (reports === 'after the sync') report();
      for (const [to, text] of outbox.splice(0)) socket.send(text, 7000, to, () => {});
    });
  }
  socket.on('message', (text) => handle(() => onMessage(state, ...JSON.parse(text), host)));
  if (reports === 'on a timer') setInterval(report, 40 + 200 * Math.random());
  report();
  host.wait(150, 250);`,
);

function asProgram(mistake: string, reports = 'after the sync', hasVoters = true): object {
  const server = { run: './server.mjs', args: [JSON.stringify({ mistake, reports, hasVoters })] };
  return { programs: { n1: server, n2: server, n3: server }, duration: '1500ms' };
}

function asModule(
  mistake: string,
  fields = 'term: state.term, commitIndex: state.commitIndex',
): object {
  const protocol = `./module-${mistake}-${fields.length}.mjs`;
  writeFileSync(
    join(folder, protocol),
    `import { fresh, onMessage, onTimeout } from './raft.mjs';
    function handle(effects, step) {
      const outbox = [];
      step({
        self: effects.self, nodes: effects.nodes, mistake: '${mistake}',
        send: (...sent) => outbox.push(sent),
        wait: (least, most) => effects.setTimer('timeout', least, most),
      });
      effects.persist();
      for (const sent of outbox) effects.send(...sent);
    }
    const on = (state, from, message, effects) =>
      handle(effects, (host) => onMessage(state, from, message, host));
    export const protocol = {
      name: 'small', paper: 'Raft', durable: ['term', 'votedFor', 'log'],
      start(durable, _options, effects) {
        effects.setTimer('timeout', 150, 250);
        return { ...fresh(), ...durable };
      },
      onTimer: { timeout: (state, effects) => handle(effects, (host) => onTimeout(state, host)) },
      onRequest() {},
      onMessage: { Ask: on, Vote: on, Append: on, Appended: on },
      observe: (state) => ({ ...state, electorates: [['n1', 'n2', 'n3']], ${fields} }),
    };`,
  );
  return { protocol, cluster_config: { nodes: 3 }, duration: '1500ms' };
}

const slowNetwork = { network_assumptions: { latency_ms: 40, spread: 0.5 } };
const SEEDS = 20;

describe.each([
  ['a program', asProgram],
  ['a module', asModule],
  ['a module that does not spell out the fields', (mistake: string) => asModule(mistake, '')],
])('%s', (_form, scenarioOf) => {
  slow.each([
    ['cuts-always', 'raft/committed-entry-stays', { faults: [{ at: '0s', 'replay-old': 0.5 }] }],
    [
      'commits-alone',
      'raft/commit-on-majority',
      { faults: [{ at: '700ms', isolate: '{leader}' }] },
    ],
    ['votes-twice', 'raft/one-vote-per-term', { ...slowNetwork, faults: {}, duration: '600ms' }],
  ])('that %s violates %s first', async (mistake, invariant, more) => {
    let failure;
    for (let seed = 1; seed <= SEEDS && failure === undefined; seed++) {
      [failure] = (await verdictIn(folder, { ...scenarioOf(mistake), ...more, seed })).failures;
    }
    expect((failure?.firstWrongStep ?? failure)?.invariant).toBe(invariant);
    // Only here does every such run go on to the harm.
    if (mistake === 'commits-alone') expect(failure?.invariant).toBe('raft/leader-completeness');
  });
});

slow.each(['before the sync', 'after the sync', 'on a timer'])(
  'a right program that reports %s passes',
  async (reports) => {
    const faults = ['crash', 'partition', 'duplicate', 'delay'];
    const scenario = { ...asProgram('', reports), ...slowNetwork, disk: { sync_ms: 5 }, faults };
    expect(brief(await verdictIn(folder, scenario, amount(20, 300)))).toMatch(/^passed/);
  },
);

slow('a program that loses its vote gets a warning, because it may abstain', async () => {
  const faults = [{ at: '700ms', crash: '{followers}', for: '10ms' }];
  const verdict = await verdictIn(folder, { ...asProgram('forgets'), faults });
  expect(verdict.failures).toEqual([]);
  expect(verdict.warnings?.map(({ code }) => code)).toContain('raft-votes-missing');
});

slow('a right module passes', async () => {
  expect(brief(await verdictIn(folder, asModule(''), amount(100, 2000)))).toMatch(/^passed/);
});

slow('without proof there are warnings, and a strict test passes', async () => {
  const alone = {
    ...asProgram('commits-alone', 'after the sync', false),
    faults: {},
    strict: true,
  };
  const early = await verdictIn(folder, alone);
  expect(brief(early)).toBe('passed (raft-commit-on-minority)');
  expect(await examplesIn(early)).toMatch(
    /^n\d, leader .* index 1, which n\d, n\d had not reported/,
  );
  const faults = [{ at: '1400ms', crash: ['n1', 'n2', 'n3'], for: '10ms' }];
  const verdict = await verdictIn(folder, { ...asProgram('forgets'), faults, strict: true });
  expect(brief(verdict)).toBe('passed (raft-entry-lost) (raft-vote-changed)');
  expect(await examplesIn(verdict)).toMatch(/^n\d lost index \d.*\nn\d voted for n\d in term 1/);
});

slow('a trace that 0.5.0 recorded past a wrong step still replays', async () => {
  const trace = 'test/invariants/raft/erased-entry/raft.msgpack';
  const { code, out } = await cli(['replay', trace]);
  expect(out).toContain('the same run');
  expect(code).toBe(0);
});
