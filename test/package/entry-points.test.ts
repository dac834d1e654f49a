/** What is imported by the package's name: protocols with other rules, and `search`. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { search } from 'schism';
import { paperRules, raft } from 'schism/protocols/raft';
import { expect, onTestFinished, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { subject, type ProtocolModule } from '../../sim/load/run/subject.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const out = temporaryFolder();

function ran(protocol: string, module?: ProtocolModule, more = {}) {
  const operations = catalogue.protocols.get(protocol.replace('./', ''))?.operations ?? 'register';
  const workload = { clients: 1, operations } as const;
  const scenario = { protocol, cluster_config: { nodes: 4 }, workload, duration: '600ms', ...more };
  return runScenario(subject(scenario, module).prepare('1'));
}

const isPublic = (name: string) =>
  `./protocols/${name}` in manifest.exports || existsSync(`protocols/${name}/api.ts`);

test.each([...catalogue.protocols.keys()].filter(isPublic))(
  "a module of schism/protocols/%s with the paper's rules runs and is judged as the original",
  async (name) => {
    const path = `schism/protocols/${name}`;
    const exported = (await import(path)) as ProtocolModule;
    const make = exported[name.replaceAll(/-(.)/g, (_all, first: string) => first.toUpperCase())];
    const protocol = (make as (rules: unknown) => unknown)(exported['paperRules']);
    const { hash, verdicts } = ran(name);
    // The idle members of a user's Raft are checked too.
    const own = ran(`./${name}`, { protocol });
    expect(own.hash).toBe(hash);
    expect(own.verdicts.filter(({ id }) => id !== 'liveness/idle-members-catch-up')).toEqual(
      verdicts,
    );
  },
);

test("Raft with one rule changed is caught by Raft's invariants", () => {
  const protocol = raft({ ...paperRules, quorum: () => 1 });
  const faults = [{ at: '0ms', isolate: 'n1' }];
  expect(ran('./raft', { protocol }, { faults }).violation?.invariant).toMatch(/^raft\//);
});

const reference = readFileSync('docs/generated/exports.md', 'utf8');
const examples = globSync('docs/examples/*.mts');
const shown = ['docs/commands.md', ...examples].map((file) => readFileSync(file, 'utf8')).join('');

test.each(Object.keys(manifest.exports).filter((path) => !/json|protocols/.test(path)))(
  'the manual has an example and every name of the export %s (else run: npm run api)',
  async (subpath) => {
    const path = subpath.replace('.', manifest.name);
    const section = reference.split('\n## ').find((text) => text.startsWith(`\`${path}\``)) ?? '';
    const listed = [...section.matchAll(/^- `(\w+)`/gm)].map(([, name]) => name);
    expect(shown).toContain(`from '${path}';`);
    expect(new Set(Object.keys((await import(path)) as object))).toEqual(new Set(listed));
  },
);

slow.each(examples)('%s runs', async (file) => {
  const [here, path] = [process.cwd(), resolve(file)];
  if (file.endsWith('trace.mts')) {
    const trace = join(out, 'out/leader-crash-1.msgpack');
    await cli([
      'scenarios/raft/basic-election.yaml',
      '--set',
      'cluster_config.nodes=3',
      '--out',
      trace,
    ]);
  }
  process.chdir(out);
  onTestFinished(() => process.chdir(here));
  await expect(import(path)).resolves.toBeDefined();
});

test('each export has a comment that says what it is for', () => {
  const rows = reference.split('\n').filter((line) => line.startsWith('- '));
  expect(rows.length).toBeGreaterThan(0);
  expect(rows.filter((row) => !/^- (?:type )?`\w+`: \S+ \S+ \S+/.test(row))).toEqual([]);
});

test('a search that finds nothing says how far it went', async () => {
  const result = await search('../../scenarios/raft/basic-election.yaml', { runs: 10, seed: 4 });
  expect(result).toMatchObject({ runs: 10, seed: '4', found: null });
});

slow('a search that finds a violation rejects with story, page and replay command', async () => {
  const said = await search('../../scenarios/raft/hidden-error.yaml', { out }).catch(String);
  expect(said).toMatch(/✗ raft\/leader-completeness: [^]*hidden-error.yaml with seed 8/);
  expect(said).toContain('becomes leader of term');
  expect(said).toContain(join(out, 'hidden-error-8.html'));
  expect(said).toContain(`npx --no schism replay ${join(out, 'hidden-error-8.msgpack')}`);
});

test('a search names what is wrong with its arguments', async () => {
  await expect(search('./none.yaml', { runs: 0 })).rejects.toThrow(/runs[^]*there is no file/);
  await expect(search('./none.yaml', { run: 1 } as object)).rejects.toThrow('did you mean runs?');
});
