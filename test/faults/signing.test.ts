/** A lie is signed over what its receiver verifies. */
import { expect, test } from 'vitest';
import { subject } from '../../sim/load/run/index.ts';
import { joinParts, readTrace } from '../../sim/trace/index.ts';
import { replayPrepared, runScenario } from '../../sim/trace/run-scenario.ts';
import { notaries, type NotaryState } from '../helpers/notary.ts';

const scripted = {
  network_assumptions: { byzantine: ['n1'], loss: 0, duplicate: 0, partition_probability: 0 },
  disk: { sync_ms: 0 },
  after_schedule: 'stop' as const,
};

function withAlteredVote(change: object) {
  const lie = { message: 'n2<-n1 Vote', ...change };
  const schedule = ['deliver n1<-n1 Propose', { lie }, 'deliver n2<-n1 Vote'];
  return notaries(4, 'none', { ...scripted, schedule });
}

test.each([
  [{ field: 'value', value: 'b' }, 'b'],
  [{ field: 'signature.tag', add: 1 }, undefined],
  [{ field: 'signature.signer', value: 'n3' }, undefined],
  [{ instead: { type: 'Vote', value: 'b', signature: { signer: 'n1', tag: 0 } } }, undefined],
])('after %j, a vote over a digest counts for %s', (change, value) => {
  const { world, script } = runScenario(withAlteredVote(change).prepare('1'));
  const state = world.nodes[1]?.state as NotaryState;
  expect(script).toBeNull();
  expect(state.votes['n1']?.value).toBe(value);
});

test('a trace replays with the signing that recorded it', () => {
  const target = withAlteredVote({ field: 'value', value: 'b' });
  const about = { engine: 'test', file: 'x.yaml', text: target.text, mutants: [] };
  const hashes = [true, false].map((signsByFields) => {
    const prepared = target.prepare('1');
    Object.assign(prepared.world.adversary ?? {}, { signsByFields });
    const parts: Uint8Array[] = [];
    runScenario(prepared, { record: { about, sink: (part) => void parts.push(part) } });
    const { trace } = readTrace(joinParts(parts));
    const report = trace && replayPrepared(trace, target.prepare('1'));
    expect(report?.divergence).toBeNull();
    return report?.hash;
  });
  expect(hashes[0]).not.toBe(hashes[1]);
});

test('a scripted request stays valid inside a lie', () => {
  const schedule = [
    'request n1 put x 1',
    { lie: { message: 'n2<-n1 PrePrepare', field: 'sequence', add: 1 } },
    'deliver n2<-n1 PrePrepare',
    'deliver n3<-n2 Prepare',
  ];
  const pbft = subject({ protocol: 'pbft', cluster_config: { nodes: 4 }, ...scripted, schedule });
  expect(runScenario(pbft.prepare('1')).script).toBeNull();
});
