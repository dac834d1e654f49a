/** The same scenario and seed give the same hash from the sources and from the bundle. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { cli, main, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const root = join(import.meta.dirname, '../..');
const scenarios = ['scenarios/split-brain.yaml', 'scenarios/raft/lossy-reordering-network.yaml'];
const asked = ['--seed', '20260117', '--no-trace', '--json'];

function hashesIn(json: string): string[] {
  return (JSON.parse(json) as { hash: string }[]).map(({ hash }) => hash);
}

/** From the separate sources, in this process. */
const here = hashesIn((await cli(['run', ...scenarios, ...asked])).out);

slow('the hash of a run is the same from the bundle of the command line', () => {
  const args = [...main, 'run', ...scenarios, ...asked];
  const text = execFileSync(process.execPath, args, { cwd: root, stdio: 'pipe' });
  expect(hashesIn(String(text))).toEqual(here);
});

describe('TypeScript that Node cannot strip', () => {
  const folder = temporaryFolder();
  const ALWAYS = 'export const always = { rule: () => false };';
  const files = {
    'package.json': '{ "type": "module" }',
    'helper.ts': 'export type Count = number; export const one: Count = 1;',
    'enum.ts': `enum Role { Leader } void Role; ${ALWAYS}`,
    'bare-import.ts': `import { one } from './helper'; void one; ${ALWAYS}`,
    'js-import.ts': `import { one } from './helper.js'; void one; ${ALWAYS}`,
    'type-import.ts': `import { Count, one } from './helper.ts'; void (one as Count); ${ALWAYS}`,
    'indirect.mjs': "export { always } from './bare-import.ts';",
  };
  const modules = Object.keys(files).slice(2);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

  slow('loads', () => {
    const paths = modules.map((name) => {
      const scenario = { protocol: 'raft', cluster_config: { nodes: 1 }, always: `./${name}` };
      const expected = { ...scenario, duration: '1s', expect: { 'always/rule': 'violates' } };
      writeFileSync(join(folder, `${name}.yaml`), JSON.stringify(expected));
      return `${name}.yaml`;
    });
    const args = [...main, 'run', ...paths, ...asked];
    const text = execFileSync(process.execPath, args, { cwd: folder, stdio: 'pipe' });
    expect(hashesIn(String(text))).toHaveLength(modules.length);
  });
});
