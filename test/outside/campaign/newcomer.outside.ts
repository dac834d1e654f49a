/** From the installed package to a report in a browser. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { chromiumPath, launch, missing, openPage } from '../../viewer/browser.ts';
import { freePort } from '../free-port.ts';
import { Journey } from '../install/journey.ts';
import { project, root } from './project.ts';

if (chromiumPath === null) console.warn(missing);

const folder = project();
const files = {
  'scenarios/counter.yaml': `name: programs that have to begin together
programs: { counter: { run: ../counter.mjs, count: 3 } }
always: ../rules.mjs
`,
  'counter.mjs': `import { observe } from 'schism/observe';
const began = Date.now();
setTimeout(() => observe({ began }), 100);
setInterval(() => {}, 1000);
`,
  'rules.mjs': `export const together = ({ counter }) =>
  new Set(counter.flatMap(({ began }) => began ?? [])).size <= 1;
`,
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

const journey = new Journey(folder);

test('one command leads to findings in a protocol and in programs, and each replays', async () => {
  await journey.installSchism();
  const said = await journey.run(
    'npx --no schism campaign start scenarios -n 300 -s 1 -j 2 -o page.html',
    1,
  );
  expect(said).toMatch(/new +always\/together.*new +lock\/mutual-exclusion/s);
  const replays = said.match(/npx --no schism replay .*/g) ?? [];
  expect(replays.length).toBeGreaterThanOrEqual(2);
  for (const replay of replays) {
    const checked = await journey.run(`${replay} --json`, 1);
    expect(checked).toMatch(/"outcome":"still-fails","runs":1,/);
  }
});

test('a search of programs prints their story, without leaders or epochs', async () => {
  const said = await journey.run(
    'npx --no schism search scenarios/counter.yaml --seed 1 --coverage',
    1,
  );
  expect(said).toMatch(/✗ always\/together.* ms .*▶/s);
  expect(said).not.toMatch(/a node is leader|epoch|abstract states/);
});

test('--queue says which packages it needs', async () => {
  const work = `npx --no schism campaign work --queue redis://127.0.0.1:${await freePort()}`;
  expect(await journey.run(work, 2)).toContain('npm install bullmq ioredis');
});

test.skipIf(chromiumPath === null)('the report has stories and traces', async () => {
  const browser = await launch();
  onTestFinished(() => browser.close());
  const { page, complaints } = await openPage(browser, pathToFileURL(`${folder}/page.html`).href);
  expect(await page.locator('h2').allInnerTexts()).toEqual(['Findings', 'Coverage', 'Not reached']);
  const finding = page.locator('article').last();
  expect(await finding.innerText()).toMatch(/✗ lock.*▶.*schism replay/s);
  await page.evaluate(readFileSync(join(root, 'node_modules/axe-core/axe.min.js'), 'utf8'));
  expect(await page.evaluate('axe.run().then(({ violations }) => violations)')).toEqual([]);
  const saved = page.waitForEvent('download');
  await finding.getByText('Save the trace').click();
  await (await saved).saveAs(join(folder, 'saved.msgpack'));
  expect(await journey.run('npx --no schism replay saved.msgpack', 0)).toContain('the same run');
  await finding.getByText('Open in the viewer').click();
  await page.getByText('hold the lock').first().waitFor();
  expect(complaints).toEqual([]);
});
