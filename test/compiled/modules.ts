/** Worlds and scenario files for the probe module, which does what each request names. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { EventKind, timed, World, type Plain } from '../../sim/engine/index.ts';
import { subject, type SubjectInput } from '../../sim/load/run/index.ts';

export const probe = { protocol: './test/compiled/probe.wasm', cluster_config: { nodes: 2 } };
export const backup = {
  protocol: './scenarios/compiled/backup.wasm',
  cluster_config: { nodes: 3 },
};

export function probeWorld(more: Partial<SubjectInput> = {}, seed = '1'): World {
  return new World(subject({ ...probe, ...more }).prepare(seed).world, timed);
}

/** Sends n1 a request. */
export function ask(world: World, type: string, fields: Record<string, Plain> = {}): World {
  const request = { client: 'script', sequence: 1, attempt: 1, command: { type, ...fields } };
  world.perform(world.schedule.add(EventKind.request, world.now, 0, -1, request, '', '', -1));
  return world;
}

/** Writes a scenario into a new folder in `parent`. `input.protocol` is relative to the cwd. */
export function scenarioFile(parent: string, input: SubjectInput): string {
  const folder = mkdtempSync(join(parent, 'case-'));
  const protocol = relative(folder, input.protocol).replaceAll('\\', '/');
  const file = join(folder, 'core.yaml');
  writeFileSync(file, JSON.stringify({ name: 'a core', seed: 1, ...input, protocol }));
  return file;
}
