/** Follows docs/your-paxos-or-pbft.md with the packed package. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Journey } from '../install/journey.ts';
import { blocks } from '../install/project.ts';

const BENCH = 'test/corpus/whole-class';

function fileOfPage(name: string): string {
  const block = blocks('docs/your-paxos-or-pbft.md', 'ts').find((one) =>
    one.startsWith(`// ${name}`),
  );
  if (block === undefined) throw new Error(`the page has no ${name}`);
  return block.slice(block.indexOf('\n') + 1);
}

test('the recipe is that of the benchmark, and passes a right PBFT', async () => {
  const node = fileOfPage('pbft/node.ts');
  expect(readFileSync(`${BENCH}/glue/pbft.ts`, 'utf8').replaceAll('../pbft/', './')).toContain(
    node,
  );
  const project = new Journey();
  await project.installSchism();
  await project.run('npm install --save-dev vitest fast-check');
  cpSync(`${BENCH}/pbft`, join(project.folder, 'pbft'), { recursive: true });
  project.write('pbft/node.ts', node);
  project.write('pbft/pbft.test.ts', fileOfPage('pbft/pbft.test.ts'));
  project.shorten('pbft/pbft.test.ts', 20);
  const printed = await project.run('npx --no vitest run pbft');
  expect(printed).toContain('2 passed (2)');
  expect(printed).toMatch(/\d lies\b/);
});
