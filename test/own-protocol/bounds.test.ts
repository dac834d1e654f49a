/** A scenario's `bounds`, from the manual's Paxos and the commands that a user has. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { search } from 'schism';
import { expect, test } from 'vitest';
import type { World } from '../../sim/engine/index.ts';
import { searchFor } from '../../sim/pipeline/index.ts';
import { strategies, exploreBatch } from '../../sim/search/index.ts';
import { cli, temporaryFolder, type Result } from '../cli/harness.ts';
import { cleanProtocol } from '../helpers/clean-protocols.ts';
import { slow } from '../helpers/slow.ts';
import { quoted, writeProject } from './paxos.ts';

const folder = temporaryFolder();
const out = `${folder}/out/`;
const paxos = quoted('paxos.ts');
const forgetful = paxos.replace("durable: ['promised', 'vote']", "durable: ['promised']");
const stubborn = paxos.replace('state.best?.value ?? effects.self', 'effects.self');
const termination = quoted('termination', 'docs/liveness.md');

function searched(file: string, bounds: string, ...more: string[]): Promise<Result> {
  const limits = more.length > 0 ? more : ['--runs', '300'];
  return cli(['search', file, '--bounds', bounds, '-j1', '--out', out, ...limits]);
}

slow('a bug that needs a restart is found only if the model has one', async () => {
  const file = writeProject(folder, 'forgetful', forgetful);
  const passed = await searched(file, 'restarts=0', '--runs', '300', '-v');
  expect(passed.code).toBe(0);
  expect(passed.out).toMatch(/Bounds +crashes=1, restarts=0, epochs=6 for all strategies/);

  const failed = await searched(file, 'restarts=1', '--runs', '20000');
  expect(failed.out).toContain('✗ paxos/agreement: ');
  const saved = readFileSync(join(out, 'forgetful-1.yaml'), 'utf8');
  expect(saved).toContain('restarts: 1');
  // A cut broadcast is a crash between two sends.
  const faults = saved.replaceAll('- cut-broadcast', '- crash').match(/- (?:crash|restart)/g);
  expect(faults).toEqual(['- crash', '- restart']);
  const replayed = await cli(['replay', join(out, 'forgetful-1.msgpack')]);
  expect(replayed.out).toContain('paxos/agreement');
});

slow('a bug that needs two ballots is outside a model with one', async () => {
  const file = writeProject(folder, 'stubborn', stubborn);
  expect(await searched(file, 'epochs=1')).toMatchObject({
    code: 3,
    out: expect.stringContaining('bounds.epochs'),
  });
  const found = search(file, { bounds: { epochs: 2 }, runs: 2000, jobs: 1, out });
  await expect(found).rejects.toThrow('paxos/agreement');
});

slow('the exhaustive search reads the same bounds', async () => {
  const throwing = paxos
    .replace('return { promised', "if (durable) throw new Error('restarted');\n$&")
    .replace("broadcast(effects, { type: 'Prepare', ballot });", '');
  const file = writeProject(folder, 'throwing', throwing);
  const flags = ['--strategy', 'exhaustive'];
  const passed = await searched(file, 'requests=0', ...flags);
  expect(passed.out).toContain('no violation');
  expect(passed.out).toMatch(/epochs up to 6,.*1 crashes,\s+0\s+restarts/s);
  expect((await searched(file, 'requests=0,restarts=1', ...flags)).code).toBe(1);
});

slow('liveness is checked beyond the last epoch, and only with a quorum', async () => {
  const flags = ['--strategy', 'stalls', '--runs', '100', '--strict'];
  const right = writeProject(folder, 'right', paxos + termination);
  expect((await searched(right, 'epochs=1', ...flags)).code).toBe(0);
  const stranded = await searched(right, 'crashes=3,epochs=1', ...flags);
  // Its runs leave no quorum, so only an extra run tests the invariant.
  expect(stranded.code, stranded.out).toBe(0);

  const waitsForAll = paxos.replace(
    'state.promises.length !== QUORUM',
    'state.promises.length < 3',
  );
  const wrong = writeProject(folder, 'wrong', waitsForAll + termination);
  // Without crashes it is right, but its test names a fault that needs one.
  const uncrashed = await searched(wrong, 'crashes=0', ...flags.slice(0, -1));
  expect(uncrashed.out).toContain('inconclusive: the fault cut-broadcast hit nothing');
  expect((await searched(wrong, 'epochs=1')).out).toContain('✗ consensus/termination: ');
});

slow('a run says what its bounds have hidden', async () => {
  const selfish = paxos.replace('state.decided = value', 'state.decided = String(state.ballot)');
  const file = writeProject(folder, 'selfish', selfish, 'faults: [{ at: 1s, crash: n1 }]');
  const flags = ['--bounds', 'epochs=0,crashes=0', '--json', '--no-trace', '--no-html'];
  const { out: json } = await cli(['run', file, ...flags]);
  expect(json).toContain('violated-beyond-bounds');
  expect(json).toMatch(/"example":"[^"]*n\d/);
  expect(json).toContain('fault-beyond-bounds');
});

test('mistakes in bounds are usage errors', async () => {
  const file = writeProject(folder, 'scripted', paxos, 'schedule: [crash n1, restart n1]');
  const { code, err } = await searched(file, 'crashs=1,epochs=-1');
  expect(code).toBe(2);
  expect(err).toContain('did you mean crashes?');
  expect(err).toContain('--bounds epochs: expected a whole number');
  expect(err).toContain('every run exceeds the bound on restarts');
});

test('bounds take no strategy out of the search', () => {
  const namesWith = (more: object): string[] => {
    const subject = cleanProtocol('pbft', { network_assumptions: { byzantine: true }, ...more });
    return searchFor({ subject, seed: '1' }).portfolio.shares.map(({ strategy }) => strategy.name);
  };
  expect(namesWith({ bounds: { crashes: 0 } })).toEqual(namesWith({}));
});

const ofProtocols = strategies
  .map(({ name }) => name)
  .filter((name) => !name.startsWith('byzantine'));

slow.each(ofProtocols)('%s stays within the bounds, and does not accuse Raft', (strategy) => {
  const bounds = { crashes: 2, restarts: 1, requests: 3, epochs: 3 };
  // These come from the nodes and clients, not from the world's own account.
  const count = ({ nodes, clients }: World): void => {
    const restarts = nodes.reduce((sum, { incarnation }) => sum + incarnation, 0);
    const down = nodes.filter(({ status }) => status === 'down').length;
    const requests = clients.reduce((sum, { sequence }) => sum + sequence, 0);
    expect(restarts).toBeLessThanOrEqual(bounds.restarts);
    expect(restarts + down).toBeLessThanOrEqual(bounds.crashes);
    expect(requests).toBeLessThanOrEqual(bounds.requests);
  };
  const target = { subject: cleanProtocol('raft', { bounds }), seed: '1', strategy };
  expect(exploreBatch({ ...searchFor(target), count }, 0, 20).found).toBeNull();
});
