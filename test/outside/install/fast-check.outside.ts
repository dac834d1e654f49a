/** Properties give the same verdicts, and have valid types, with each version of fast-check. */
import { expect, test } from 'vitest';
import { sampleOf } from '../../helpers/sample.ts';
import { readmeProperty } from '../../readme/blocks.ts';
import { Journey } from './journey.ts';
import { checkout } from './project.ts';

const STORY = /\d ms {2}n\d crashes and restarts/;
const TSC = '--strict --noEmit --skipLibCheck --module nodenext --target esnext';

const VERSIONS = [
  ['4.9.0', 'reporter'],
  ['3.0.0', 'reporter'],
  ['5', 'nothing'],
  ['4', 'nothing'],
];

test.each(sampleOf(2, VERSIONS))('fast-check %s needs %s', async (version, option) => {
  const unjudged = option === 'reporter' ? /upgrade fast-check[^]*\{ reporter \}/ : /^inconclusive/;
  const project = new Journey();
  project.env['npm_config_prefer_offline'] = 'false';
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
    cutOff: expect.stringMatching(/^The time limit came[^]*Report +out/),
    dropped: expect.stringMatching(/the predicate let them pass[^]*Report +out/),
    scenario: expect.stringMatching(/^The property returned false[^]*latency_ms: 1\b/),
    bare: expect.stringMatching(unjudged),
    withPlugin: expect.stringMatching(unjudged),
    sampled: 2,
    unrelated: 'passed',
  });

  const example = readmeProperty();
  const older = example
    .replace('seed: 1', 'seed: 1, reporter')
    .replace('{ sched', '{ reporter, sched');
  project.write('vote.mts', option === 'reporter' ? older : example);
  await project.run(`"${checkout.folder}/node_modules/.bin/tsc" ${TSC} vote.mts`);
});
