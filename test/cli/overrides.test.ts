/** `--bin`, `--skip` and `vary`: what a shipped scenario leaves to its user and to the seed. */
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { subject } from '../../sim/load/run/index.ts';
import { withBins, withOptions } from '../../sim/pipeline/index.ts';
import { choicesOf, drawn } from '../../sim/programs/cluster/phases/vary.ts';
import { Draft, type ProgramConfig } from '../../sim/scenario/index.ts';

test('--bin and --skip add to what the scenario says', () => {
  const text = 'programs: { kv: { run: etcd, options: { port: 1 } } }';
  expect(Draft.of(withBins(text, ['./x=y'])).data).toEqual({
    programs: { kv: { run: 'etcd', options: { port: 1, bin: resolve('x=y') } } },
  });
  const skip = ['raft/liveness', 'raft/log-matching'];
  const raft = subject({ protocol: 'raft', cluster_config: { nodes: 3 }, skip: skip.slice(0, 1) });
  expect(withOptions(raft, { skip: skip.slice(1) }).scenario.skip).toEqual(skip);
});

test('--bin has to name one server', () => {
  const text = 'programs: { kv: { run: etcd }, bus: { run: nats } }';
  const edited = Draft.of(withBins(text, ['bus=/n']));
  expect(edited.at('programs', 'bus', 'options')).toEqual({ bin: resolve('/n') });
  for (const given of ['/n', 'db=/n', 'kv='])
    expect(() => withBins(text, [given])).toThrow('kv=<path> or bus=<path>');
  expect(() => withBins('protocol: raft', ['/n'])).toThrow('no real server');
});

test('vary reaches every combination, in groups of eight seeds, and env pins a value', () => {
  const values = ['0', '1'];
  const config: Partial<ProgramConfig> = {
    vary: { A: values, B: values, C: values },
    env: { C: '0' },
  };
  const { vary = {} } = choicesOf(config as ProgramConfig);
  const all = Array.from({ length: 256 }, (_, seed) =>
    Object.values(drawn(vary, `${seed}`)).join(),
  );
  expect(new Set(all)).toEqual(new Set(['0,0', '0,1', '1,0', '1,1']));
  expect(new Set(all.slice(8, 16)).size).toBe(1);
});
