/** A lie is signed over what its receiver verifies. */
import { expect, test } from 'vitest';
import { signAs } from '../../sim/engine/index.ts';
import { Memory } from '../../sim/faults/byzantine/memory.ts';
import { resigned } from '../../sim/faults/byzantine/signatures.ts';
import { faultText } from '../../sim/faults/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { notaries, type NotaryState } from '../helpers/notary.ts';
import { echoWorld } from '../helpers/worlds/echo.ts';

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

test.each<[object, { value: string }]>([
  [{ value: 'b' }, { value: 'b' }],
  [{ hint: 2 }, { value: 'a' }],
])('after the change %j, a signature covers %j, and is new only if that is', (change, covered) => {
  const { world } = echoWorld();
  const memory = new Memory();
  const signature = signAs(world, 'n1', { value: 'a' });
  memory.signed(signature, { value: 'a' });
  const before = { type: 'Vote', value: 'a', hint: 1, signature };
  const after = resigned(world, { memory, owned: ['n1'] }, before, { ...before, ...change });
  expect(after.signature).toEqual(signAs(world, 'n1', covered));
  expect(after.signature === signature).toBe(covered.value === 'a');
});

test.each([
  ['Vote', 'Vote'],
  ['Vote#0123abcd', 'Vote'],
  ['Vote#0123abcdef', 'Vote#0123abcdef'],
  ['Vote#00000000#0123abcd', 'Vote#00000000'],
])('a lie about %s is told without the hash at its end', (name, type) => {
  const lie = { kind: 'lie', how: 'silent', message: `n2<-n1 ${name}`, silence: true };
  expect(faultText(lie, 4)).toBe(`n1 withholds its ${type} from n2`);
});
