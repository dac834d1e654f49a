/** What a class can rely on, and what a search finds in one. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, vi } from 'vitest';
import { scenarios } from '../../sim/frontends/property/index.ts';
import { LiveNode } from '../../sim/classes/live-node.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith, type Outcome } from './project.ts';

const { folder, run, search } = classProject();
const UNTIL_FOUND = ['-n3000'];

function expectPass({ code, text }: Outcome): void {
  expect(code, text).toBe(0);
  expect(text).not.toContain('no run exercised');
}

function expectViolation({ code, text }: Outcome, invariant: string): void {
  expect(text).toContain(`✗ ${invariant}`);
  expect(code).toBe(1);
}

slow('a request during a write is found, and the trace replays', async () => {
  const example = (name: string) => readFileSync(`test/examples/election/${name}.ts`, 'utf8');
  const swapped = example('election').replace(/(.*votedFor = from;\n)(.*\n)/, '$2$1');
  writeFileSync(join(folder, 'election.ts'), swapped);
  writeFileSync(join(folder, 'node.ts'), example('node'));
  const found = await search("export { default } from './node.ts';", {}, UNTIL_FOUND);
  expectViolation(found, 'raft/election-safety');
  expect((await cli(['replay', found.trace, '--allow-outside'])).out).toContain('the same run');
});

slow("Node's modules, callbacks and values work in a CommonJS module", async () => {
  const source = `
    const assert = require('node:assert/strict');
    const { EventEmitter, once } = require('events');
    const { promisify } = require('util');
    const { createHash, randomBytes } = require('crypto');
    module.exports = function (host) {
      const decisions = new Map();
      const events = new EventEmitter();
      once(events, 'go').then(async () => {
        const bytes = await promisify(randomBytes)(4);
        const sent = new Map([[1n, { bytes, at: new Date(), all: [new Set([1])] }]]);
        const before = Date.now();
        assert.deepEqual(await host.call(host.peers[0], sent), sent);
        assert.ok(Date.now() > before);
        const digest = Buffer.from(await crypto.subtle.digest('SHA-256', bytes));
        assert.deepEqual(digest, createHash('sha256').update(bytes).digest());
        decisions.set('done', true);
      });
      process.nextTick(() => events.emit('go'));
      return {
        receive: (from, message) => new Promise((reply) => setImmediate(reply, message)),
        observe: async () => ({ decisions: await decisions }),
      };
    };`;
  expectPass(await run(source, { strict: true }));
});

slow('no timer overtakes an earlier one, or fires early', async () => {
  const body = `const began = Date.now();
    for (const ms of [30, 10, 20]) {
      setTimeout(() => {
        assert.equal(decisions.push(ms), ms / 10);
        assert.ok(Date.now() - began >= ms);
      }, ms);
    }`;
  expectPass(await search(moduleWith(body), {}, ['-n40', '--strategy', 'random-walk']));
});

slow('the reply to a call from before a restart does not answer an equal call', async () => {
  const body = `const began = Date.now();
    if (host.id === 'n1') {
      host.call('n2', { type: 'Wait' }, 5000).then(() => {
        assert.ok(Date.now() - began >= 500);
        host.send('n2', { type: 'Done' });
        decisions.push('done');
      });
    }`;
  const receive = `receive: (from, { type }) =>
    type === 'Done' ? void decisions.push('done') : new Promise((end) => setTimeout(end, 500)),`;
  const faults = [{ at: '100ms', crash: 'n1', for: '100ms' }];
  expectPass(await run(moduleWith(body, receive), { faults }));
});

slow('a crash loses a write that is not awaited', async () => {
  const choosing = (wait: string) =>
    moduleWith(`const value = host.disk.read() ?? Math.random();
      ${wait} host.disk.write(value);
      decisions[0] = 'started';
      decisions[host.id.slice(1)] = value;`);
  expectPass(await search(choosing('await')));
  expectViolation(await search(choosing(''), {}, UNTIL_FOUND), 'consensus/agreement');
});

slow('a search gets past a hundred ticks in a few events', async () => {
  const body = `let ticks = 0;
    setInterval(() => ++ticks === 100 && decisions.push(host.id), 10);`;
  const found = await search(moduleWith(body), {}, ['-n50', '--strategy', 'random-walk']);
  expectViolation(found, 'consensus/agreement');
});

slow('nodes share no variable, and a shared package that has one is named', async () => {
  mkdirSync(join(folder, 'node_modules/counter'), { recursive: true });
  const counter = 'let n = 0; module.exports = () => (leaked = (globalThis.leaked ?? 0) + ++n);';
  writeFileSync(join(folder, 'node_modules/counter/index.js'), counter);
  const imported = "import count from 'counter';";
  expectPass(await search(moduleWith('setTimeout(() => decisions.push(count()));', '', imported)));
  const { code, text } = await search(
    moduleWith(
      'const n = count(); setTimeout(() => decisions.push(1));',
      'observe: () => ({ decisions, n })',
      `${imported} export const sharedPackages = ['counter'];`,
    ),
  );
  expect(text).toMatch(/is not deterministic.*input 1 \(its start\): observe\(\)\.n was \d+/);
  expect(code).not.toBe(0);
});

slow('a message that differs in a replay is named', async () => {
  mkdirSync(join(folder, 'node_modules/ids'), { recursive: true });
  writeFileSync(
    join(folder, 'node_modules/ids/index.js'),
    'let n = 0; module.exports = () => ++n;',
  );
  const imported = "import nextId from 'ids'; export const sharedPackages = ['ids'];";
  const body = "host.send('n1', { id: nextId() }); setTimeout(() => decisions.push(1));";
  const { code, text } = await search(moduleWith(body, '', imported));
  expect(text).toMatch(/is not deterministic.*in host\.send, value\.id was \d+/);
  expect(code).toBe(3);
});

slow('answers are checked as a history, and no command arrives twice', async () => {
  const store = (write: string, more = '') => `
    import { NoEffect } from 'schism';
    export default ({ id, disk }) => ({
      receive() {}, observe: () => ({}), ${more}
      async submit({ type, by }) {
        if (id !== 'n1') throw new NoEffect();
        const sum = disk.read() + (type === 'add' ? by : 0);
        disk.${write}(sum);
        return sum;
      },
    });`;
  const clients = { workload: { clients: 2, operations: 'counter' } };
  const repeating = { ...clients, network_assumptions: { duplicate: 0.3, loss: 0.05 } };
  expectPass(await search(store('writeSync'), repeating));
  // This store forgets each sum.
  expectViolation(await run(store('read'), clients), 'history/');
  expectViolation(await run(store('writeSync', 'deduplicates: true,'), repeating), 'history/');
});

slow('generated scenarios send a class only get and put', () => {
  const protocol = join(folder, 'register.js');
  writeFileSync(protocol, moduleWith('', 'observe: () => ({}), submit: () => null'));
  const generated = fc.sample(scenarios({ base: { protocol } }), { seed: 1, numRuns: 8 });
  for (const { subject } of generated) expect(subject.text).toContain('kind: register');
});

slow('a Byzantine node can lie, but cannot forge a signature', async () => {
  const relay = (check: string) => `
    import { agreement } from 'schism/engine';
    export const invariants = [agreement((state) => [state.value], { id: 'relay/same' })];
    export default (host) => {
      let value = host.id === 'n1' ? 7 : null;
      if (value) host.send('n2', { type: 'Value', value, signature: host.sign(value) });
      return {
        receive(from, said) {
          if (value !== null || !(${check})) return;
          value = said.value;
          for (const peer of host.peers) host.send(peer, said);
        },
        observe: () => ({ value }),
      };
    };`;
  const lying = {
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine: true },
    schedule: [
      'deliver n2<-n1 Value',
      { lie: { message: 'n3<-n2 Value', field: 'value', add: 1 } },
    ],
  };
  expectViolation(await run(relay('true'), lying), 'relay/same');
  const verifies = "said.signature.signer === 'n1' && host.verify(said.signature, said.value)";
  expectPass(await run(relay(verifies), lying));
});

slow('a leader that commits nothing violates liveness', async () => {
  const state =
    "{ role: host.id === 'n1' ? 'leader' : 'follower', term: 1, commitIndex: 0, log: [] }";
  const idle = moduleWith('setInterval(() => {}, 1000);', `submit() {}, observe: () => (${state})`);
  expectViolation(await search(idle, {}, ['-n20', '--strategy', 'stalls']), 'liveness/');
});

slow('the first run of a search checks liveness', async () => {
  const state = "{ role: 'follower', term: 1, commitIndex: 0, log: [] }";
  const idle = moduleWith('setInterval(() => {}, 1000);', `observe: () => (${state})`);
  expectViolation(await search(idle, { invariants: ['raft/liveness'] }, ['-n1']), 'raft/liveness');
});

slow('the steps of a run grow with its length, not faster', async () => {
  const source = moduleWith("decisions.push(1); setInterval(() => host.send('n1', 1), 50);");
  const play = vi.spyOn(LiveNode.prototype, 'play');
  const steps: number[] = [];
  for (const duration of ['1s', '4s']) {
    play.mockClear();
    expectPass(await run(source, { duration, bounds: { epochs: 3 } }));
    steps.push(play.mock.calls.length);
  }
  play.mockRestore();
  expect(Number(steps[1]) / Number(steps[0])).toBeCloseTo(4, 0);
});
