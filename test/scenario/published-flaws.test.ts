/** The published flaws: each run is as their README says, and each fix removes the flaw. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, describe, expect, test } from 'vitest';
import { expectExcerpt } from '../helpers/shown.ts';
import { run, runPrefix, timed, World } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import * as epaxos from '../../scenarios/published-flaws/epaxos.ts';
import * as ibft from '../../scenarios/published-flaws/ibft.ts';
import * as zyzzyva from '../../scenarios/published-flaws/zyzzyva.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';

const PAGE = 'scenarios/published-flaws/README.md';
const page = readFileSync(PAGE, 'utf8');
const folder = temporaryFolder();

describe.each([
  { name: 'zyzzyva', module: zyzzyva },
  { name: 'epaxos', module: epaxos },
  { name: 'ibft', module: ibft },
])('$name', ({ name, module }) => {
  const stem = `scenarios/published-flaws/${name}`;
  const file = join(folder, `${name}.msgpack`);

  test('imports only the package', () => {
    const imports = readFileSync(`${stem}.ts`, 'utf8').match(/(?<= from ')[^']+/g);
    expect(new Set(imports)).toEqual(new Set(['schism/engine']));
  });

  test('its shrunk run prints the lines that the page quotes', async () => {
    const { code, out } = await cli(['run', `${stem}-shrunk.yaml`, '--out', file, '--no-html']);
    const quoted = /```text\n([^]*?)\n```/.exec(page.slice(page.indexOf(`(${name}.ts)`)))?.[1];
    assert(quoted);
    for (const line of quoted.split('\n')) expectExcerpt(PAGE, `${line}\n`, out);
    expect(code).toBe(0);
  });

  slow('with the fix, the same steps lead to decisions that agree', () => {
    const text = readFileSync(`${stem}-shrunk.yaml`, 'utf8').replace('fixed: false', 'fixed: true');
    const { world: config, prefix, continues, limits } = subject(text, module).prepare('1');
    const world = new World(config, timed);
    expect(runPrefix(world, prefix)).toBeNull();
    if (continues) run(world, limits);
    const { violation, nodes, protocol } = world;
    expect(violation).toBeNull();
    const deciders = nodes.filter(({ state }) => state && protocol.observe(state).decided > 0);
    expect(deciders.length).toBeGreaterThanOrEqual(2);
  });

  slow('a search of the fix passes', async () => {
    const limits = ['--runs', `${amount(100, 5000)}`, '--jobs', '1'];
    const { code, out } = await cli(['search', `${stem}-fixed.yaml`, ...limits, '--out', folder]);
    expect(code, out).toBe(0);
  });
});

slow('"Why" has the message that acts only through the state of the primary', async () => {
  const file = join(folder, 'why.msgpack');
  const scenario = 'scenarios/published-flaws/zyzzyva-shrunk.yaml';
  const ran = await cli(['run', scenario, '--out', file, '--no-html', '-v']);
  for (const { out } of [ran, await cli(['explain', file])]) {
    expect(out).toMatch(/n3<-n1 ViewChange .*certificate=\{view=1 value=y signatures=\[sig\(n1\),/);
    expect(out).not.toMatch(/\btag\b/);
  }
});
