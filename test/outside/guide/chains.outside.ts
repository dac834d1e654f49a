/** Tendermint and HotStuff pass the test of docs/your-paxos-or-pbft.md in a new project. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Journey } from '../install/journey.ts';
import { blocks } from '../install/project.ts';

test.each(['tendermint', 'hotstuff'])(
  '%s passes 1,000 values with lies, and 200 without',
  async (chain) => {
    let source =
      blocks('docs/your-paxos-or-pbft.md', 'ts').find((one) => one.includes('fc.assert')) ?? '';
    for (const [find, replace] of [
      ['./pbft/node.ts', `./chain/${chain}-node.ts`],
      ['numRuns: 200', 'numRuns: byzantine ? 1000 : 200'],
    ] as const) {
      expect(source).toContain(find);
      source = source.replace(find, replace);
    }
    const project = new Journey();
    await project.installSchism();
    await project.run('npm install --save-dev vitest fast-check');
    project.write('chain/chain.test.ts', source);
    for (const file of [`${chain}.ts`, `${chain}-node.ts`]) {
      cpSync(join('test/classes/chains', file), join(project.folder, 'chain', file));
    }
    const printed = await project.run('npx --no vitest run chain');
    expect(printed).toContain('2 passed (2)');
    expect(printed).toMatch(/passed: 1,000 runs.*\d lies\b/);
  },
);
