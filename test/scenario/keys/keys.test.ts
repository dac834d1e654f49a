/** Each key changes a run of each kind of node, or the user is told that it does not. */
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { isObject } from '../../../sim/engine/index.ts';
import { catalogue } from '../../../sim/load/registry/index.ts';
import { openScenario } from '../../../sim/load/run/index.ts';
import { keyUses, type KindOfNodes, type ScenarioKey } from '../../../sim/scenario/key-uses.ts';
import * as cluster from '../../../sim/scenario/schema/cluster.ts';
import { scenarioSchema } from '../../../sim/scenario/schema/scenario.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { isSoak } from '../../helpers/amount.ts';
import { slow } from '../../helpers/slow.ts';
import { probesFor, type Probe } from './probes.ts';
import { files, HAS_RUN, scenarios } from './project.ts';

const folder = temporaryFolder();
const file = join(folder, 'scenario.yaml');
const COMMON = { name: 'probe', seed: 1, duration: '400ms', expect: 'holds' };
const WARNING = /^.*warning: `([\w.]+)` has no effect.*\n/gm;

beforeAll(() => {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  cpSync('scenarios/compiled/backup.wasm', join(folder, 'backup.wasm'));
});

function merged(base: unknown, more: unknown): unknown {
  if (!isObject(base) || !isObject(more) || Array.isArray(more)) return more;
  const fields = Object.keys(more).map((key) => [key, merged(base[key], more[key])] as const);
  return { ...base, ...Object.fromEntries(fields) };
}

interface Seen {
  readonly code: number;
  readonly warned: readonly (string | undefined)[];
  /** All other output, which has the hash of the run. */
  readonly shown: string;
}

async function run(text: string, flags: readonly string[] = []): Promise<Seen> {
  writeFileSync(file, text);
  const { code, out, err } = await cli(['run', file, '--no-trace', '--no-html', ...flags]);
  const warned = [...(out + err).matchAll(WARNING)].map(([, key]) => key);
  return { code, warned, shown: (out + err).replaceAll(WARNING, '') };
}

const runs = new Map<string, Seen>();

async function observe(
  scenario: unknown,
  { read, flags = [] }: Partial<Probe> = {},
): Promise<Seen> {
  const text = stringify(scenario);
  const id = text + flags.join();
  const seen = runs.get(id) ?? (await run(text, flags));
  runs.set(id, seen);
  if (read === undefined || seen.code === 2) return seen;
  const opened = await openScenario(text, file, catalogue);
  return opened.ok ? { ...seen, shown: JSON.stringify([read(opened.open)]) } : seen;
}

async function outcomeOf(kind: KindOfNodes, key: ScenarioKey, probe: Probe): Promise<string> {
  const base = merged({ ...COMMON, ...scenarios[kind] }, probe.given ?? {});
  const setting = key.split('.').reduceRight((value, name) => ({ [name]: value }), probe.value);
  const before = await observe(base, probe);
  const after = await observe(merged(base, setting), probe);
  if (after.code === 70) return after.shown;
  if (after.shown.includes(HAS_RUN)) return 'effect';
  if (after.code === 2) return before.code === 2 ? after.shown : 'told';
  const hasEffect = after.shown !== before.shown;
  if (after.warned.includes(key)) return hasEffect ? 'warned, despite an effect' : 'told';
  return hasEffect ? 'effect' : 'ignored in silence';
}

function isLeftOut(kind: KindOfNodes, key: ScenarioKey): boolean {
  // Schism writes these keys for only one of the two, and a warning cannot tell them apart.
  if (kind === 'module') return keyUses[key].join() === 'class';
  if (kind === 'class' && keyUses[key].join() === 'module') return true;
  // Loading moves `workload` to this key, so that probe covers it.
  if (kind === 'adapter' && key === 'adapter_workload') return true;
  // For these kinds, only the soak repeats the keys that protocols and programs share.
  const isShared = ([kind, 'programs', 'built-in'] as const).every((one) =>
    keyUses[key].includes(one),
  );
  return (kind === 'compiled' || kind === 'maelstrom') && isShared && !isSoak;
}

test('each key of the schema has a row and a probe', () => {
  const sections: Readonly<Record<string, object>> = {
    cluster_config: cluster.clusterConfig.shape,
    network_assumptions: cluster.networkAssumptions.shape,
    disk: cluster.diskConfig.shape,
  };
  const keys = Object.keys(scenarioSchema.shape).flatMap((key) =>
    sections[key] ? Object.keys(sections[key]).map((field) => `${key}.${field}`) : key,
  );
  expect(new Set(Object.keys(keyUses))).toEqual(new Set(keys));
  expect(new Set(Object.keys(probesFor('built-in')))).toEqual(new Set(keys));
});

/** An adapter takes as long as all other kinds together. */
const kinds = (Object.keys(scenarios) as KindOfNodes[]).filter(
  (one) => isSoak || one !== 'adapter',
);

slow.each(kinds)('no key is ignored: %s', async (kind) => {
  const base = { ...COMMON, ...scenarios[kind] };
  // Otherwise every key would seem to have an effect.
  expect(await run(stringify(base))).toEqual({ ...(await observe(base)), warned: [] });
  const wrong: string[] = [];
  for (const [key, probe] of Object.entries(probesFor(kind)) as [ScenarioKey, Probe][]) {
    if (isLeftOut(kind, key)) continue;
    const outcome = await outcomeOf(kind, key, probe);
    if (outcome !== (keyUses[key].includes(kind) ? 'effect' : 'told'))
      wrong.push(`${key}: ${outcome}`);
  }
  expect(wrong).toEqual([]);
});

slow.each([
  ['program', './throws.cjs'],
  ['load', 'bursts'],
  ['problem_type', 'consensus'],
])('plain programs get a warning for %s, also if strict', async (key, value) => {
  const base = { ...COMMON, ...scenarios.programs, strict: true };
  expect(await observe({ ...base, [key]: value })).toEqual({
    ...(await observe(base)),
    warned: [key],
  });
});
