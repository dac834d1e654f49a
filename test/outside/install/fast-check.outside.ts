/** Properties give the same verdicts, and have valid types, with each version of fast-check. */
import { expect, test } from 'vitest';
import { readmeProperty } from '../../readme/blocks.ts';
import { onNode } from './nodes.ts';
import { Journey } from './journey.ts';
import { checkout } from './project.ts';

const STORY = /\d ms {2}n\d crashes and restarts/;
const TSC = '--strict --noEmit --skipLibCheck --module nodenext --target esnext';

test.each([
  ['3.0.0', 'reporter', 'await fc.assert(property, { reporter });'],
  ['4', 'plugin', 'inconclusive'],
  ['5', 'plugin', 'await fc.assert(property, { plugins: [plugin()] });'],
])('fast-check %s with the %s', async (version, option, withOtherOption) => {
  const project = onNode(version === '5' ? 'the newest' : 'this', new Journey());
  await project.installSchism();
  await project.run(`npm install --save-dev fast-check@${version}`);
  // This fails if the range of the peer dependency excludes the version.
  expect(await project.run('npm ls fast-check')).toContain(`fast-check@${version}`);
  project.write('versions.mjs', checkout.read('test/outside/install/project/versions.mjs'));
  await project.run(`node versions.mjs ${option} > results.json`);
  const saved = expect.stringMatching(`${STORY.source}[^]*Report +out/`);
  expect(JSON.parse(project.read('results.json'))).toEqual({
    right: 'passed',
    idle: expect.stringMatching(/^inconclusive/),
    late: expect.stringMatching(/time for only|interrupted after/),
    wrong: saved,
    kept: saved,
    keptUnbiased: saved,
    chained: saved,
    bare: expect.stringMatching(STORY),
    scenario: expect.stringMatching(/^The property returned false[^]*latency_ms: 1\b/),
    ignored: expect.stringContaining(withOtherOption),
  });

  const example = readmeProperty();
  const older = example.replace('plugins: [plugin()]', 'reporter').replace('plugin', 'reporter');
  project.write('vote.mts', option === 'plugin' ? example : older);
  await project.run(`"${checkout.folder}/node_modules/.bin/tsc" ${TSC} vote.mts`);
});
