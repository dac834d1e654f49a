/** Whatever the schema allows, in any combination of keys, never ends as a fault of Schism. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { amount } from '../helpers/amount.ts';
import { Drawer } from '../helpers/draw-from-schema.ts';

type Data = Record<string, unknown>;

const schema = JSON.parse(readFileSync('schema/scenario.schema.json', 'utf8')) as {
  properties: Record<string, Data>;
};
/** The seeds are 1 to this; SCENARIOS=5000 looks further. */
const SEEDS = Number(process.env['SCENARIOS'] ?? amount(20, 60));

const folder = temporaryFolder();
const file = join(folder, 'drawn.yaml');
writeFileSync(join(folder, 'app.mjs'), `setInterval(() => console.log('tick'), 100);`);
writeFileSync(join(folder, 'rules.mjs'), `export const holds = () => true;`);

/** What a schema cannot know: the files that exist, and sizes that take no time. */
function known(drawer: Drawer): Data {
  const app = drawer.draw(schema.properties['programs']?.['additionalProperties'] as Data) as Data;
  return {
    program: './app.mjs',
    programs: { app: { ...app, run: './app.mjs', count: drawer.pick([1, 3]), next: [] } },
    always: './rules.mjs',
    eventually: './rules.mjs',
    test: { file: './rules.mjs', rules: drawer.pick([[], ['holds']]) },
    max_events: drawer.pick([1, 300, 300, 300]),
  };
}

function drawScenario(seed: number): Data {
  const drawer = new Drawer(schema, seed);
  const given = known(drawer);
  const kind = drawer.chance(0.15) ? drawer.pick(['program', 'programs']) : 'protocol';
  const needed = ['name', 'max_events', kind, ...(kind === 'protocol' ? ['cluster_config'] : [])];
  const isRare = (key: string) => key in given || key === 'protocol';
  const data: Data = { seed };
  for (const [key, field] of Object.entries(schema.properties)) {
    // These only wrap the other keys: test/spec/files.test.ts draws them.
    if (key === 'parameters' || key === 'distributed_context') continue;
    const isDrawn = needed.includes(key) || drawer.chance(isRare(key) ? 0.05 : 0.4);
    if (isDrawn) data[key] = given[key] ?? drawer.draw(field);
  }
  const cluster = data['cluster_config'] as Data | undefined;
  if (cluster !== undefined) cluster['nodes'] = drawer.pick([1, 2, 3, 4, 4, 5, 7]);
  return data;
}

/** The key to which the first problem of a refusal points; the file has one key on each line. */
function refusedKey(out: string, keys: readonly string[]): string | undefined {
  const { problems } = JSON.parse(out) as { problems?: { line?: number }[] };
  return keys[(problems?.[0]?.line ?? 0) - 1];
}

slow('no scenario of the schema ends with exit code 70', { timeout: 6000 * SEEDS }, async () => {
  const internal: string[] = [];
  let played = 0;
  // About half of the draws run, so draw until enough have.
  for (let seed = 1; seed <= (played < SEEDS / 2 ? 2 * SEEDS : SEEDS); seed++) {
    const data = drawScenario(seed);
    // Most draws are refused: the keys at fault go one by one, until the rest runs.
    for (;;) {
      const keys = Object.keys(data);
      const text = keys.map((key) => `${key}: ${JSON.stringify(data[key])}\n`).join('');
      writeFileSync(file, text);
      const { code, out, err } = await cli([
        'run',
        file,
        '--no-trace',
        '--no-html',
        '--json',
        '--debug',
      ]);
      if (code === 70) internal.push(`seed ${seed}: ${err}${text}`);
      if (code !== 2) played++;
      const key = code === 2 ? refusedKey(out, keys) : undefined;
      if (key === undefined) break;
      if (key === 'name' || key === 'max_events') break;
      const cluster = data[key] as Data;
      if (key === 'cluster_config' && Object.keys(cluster).length > 1) data[key] = { nodes: 4 };
      else delete data[key];
    }
  }
  expect(internal).toEqual([]);
  expect(played).toBeGreaterThanOrEqual(SEEDS / 2);
});
