/** The table of retired keys and names. `test/released` reads the stored files that have them. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { subject } from '../../sim/load/run/index.ts';
import { randomStrategies } from '../../sim/pipeline/find/strategies.ts';
import { Draft, migrated, migratedChanges, RETIRED_STRATEGIES } from '../../sim/scenario/index.ts';
import { RETIRED_KEYS } from '../../sim/scenario/retired.ts';
import { cli, tinyScenario } from '../cli/harness.ts';

const RAFT = { protocol: 'raft', cluster_config: { nodes: 3 } };

test.each(RETIRED_KEYS.filter(({ today }) => !today))('$key is dropped', (row) => {
  const { key, since, statesDefault } = row;
  const { text } = Draft.of(RAFT).with([{ path: key.split('.'), value: true }]);
  const { scenario } = subject(RAFT);
  expect(subject(text).scenario).toEqual({
    ...scenario,
    name: 'scenario',
    retired: statesDefault ? undefined : [{ key, since }],
  });
});

test('a run says so, and a mistake beside the key keeps its line', async () => {
  const run = (more: string) =>
    cli(['run', '-', '--no-trace', '--no-html'], { input: tinyScenario(`seed: 1\n${more}`, '1s') });
  const { code, out } = await run('earlier_faults: true');
  expect(out).toContain('`earlier_faults` has no effect since version 0.15.0; remove it');
  expect(code).toBe(0);
  const wrong = await run('disk:\n  mixed_states: true\n  sync: 1');
  expect([wrong.code, wrong.err]).toEqual([2, expect.stringContaining(':9:3')]);
});

test('a schedule that needed such a key has diverged, and is no mistake', async () => {
  const stored = readFileSync('test/released/clients-0.13.0/schedule.yaml', 'utf8');
  const input = stored.replace('retry: {', 'retry: { earlier_client: true,');
  const { code, err } = await cli(['run', '-', '--no-trace', '--no-html'], { input });
  expect([code, err]).toEqual([4, expect.stringContaining('may have needed retry.earlier_client')]);
});

test('a migrated text keeps its comments, and loses an emptied section', () => {
  const machine = '# Mine.\nmachine: { still_clocks: true, linux: true }\n';
  const { text } = migrated(Draft.of(`${machine}disk: { mixed_states: true }\n`));
  expect(text).toBe('# Mine.\nmachine: { linux: true }\n');
});

test.each([
  [{ 'disk.grouped_writes': true, 'disk.sync_ms': 0 }, { 'disk.sync_ms': 0 }],
  [{ 'disk.grouped_writes': null, schedule: null }, { schedule: null }],
  [{ machine: { still_clocks: true, linux: true } }, { machine: { linux: true } }],
  [{ machine: { still_clocks: true } }, { machine: null }],
  [{ 'network_assumptions.shared_messages': true }, {}],
])('the changes %j become %j', (stored, today) => {
  expect(migratedChanges(stored)).toEqual(today);
});

test('`shared_messages: false` states the default, so it is kept without a warning', () => {
  const { scenario } = subject({ ...RAFT, network_assumptions: { shared_messages: false } });
  expect(scenario.retired).toBeUndefined();
});

test.each([
  ['stalled-on-further-requests', undefined],
  ['stalled-on-further-requests: liveness/every-member-decides', undefined],
  ['voting-rule-broken', undefined],
  ['malformed-reply', undefined],
  ['progress-stalled', 'progress-stalled'],
])('`stop_at_warning: %s` is read as %s, without a warning', (id, today) => {
  const { scenario } = subject({ ...RAFT, stop_at_warning: id });
  expect([scenario.stop_at_warning, scenario.retired]).toEqual([today, undefined]);
});

test.each([...RETIRED_STRATEGIES])('--strategy %s says to write %s', async (name, successor) => {
  expect(randomStrategies).toContain(successor);
  expect(randomStrategies).not.toContain(name);
  const { code, err } = await cli(['search', '-', '--strategy', name], { input: tinyScenario() });
  expect([code, err]).toEqual([2, expect.stringContaining(`write ${successor}`)]);
});
