/** Scenarios as editors, Windows and word processors save them, and as people spell them. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { decodeText } from '../../sim/support/io/files.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { loadScenario, programsIn } from '../../sim/scenario/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();
const plain = `name: 選挙
protocol: raft
cluster_config:
  nodes: 3
network_assumptions: { shape: fixed, loss: 0.1, fifo: true }
options: { max_entries: 2 }
workload: { clients: 1, operations: { kind: register, reads: 0.5 } }
faults:
  - { at: 200ms, crash: n1 }
duration: 400ms
seed: 7
expect: holds
`;
const little = (text: string) => Buffer.from(text, 'utf16le');
const load = (text: string) => loadScenario(text, { file: 'a.yaml', catalogue });

async function ran(name: string, content: string | Buffer) {
  writeFileSync(join(folder, name), content);
  const { out, err } = await cli([join(folder, name), '--out', folder]);
  return { hash: /hash (\w+)/.exec(out)?.[1] ?? err, out };
}

test.each([
  ['with a byte-order mark', `\ufeff${plain}`],
  ['by PowerShell', little(`\ufeff${plain.replaceAll('\n', '\r\n')}`)],
  ['as UTF-16 with the high byte first', little(`\ufeff${plain}`).swap16()],
  ['with carriage returns alone', plain.replaceAll('\n', '\r')],
  [
    'as JSON with tabs and trailing commas',
    JSON.stringify(parse(plain), null, '\t').replaceAll(/(?=\n\t*[}\]])/g, ','),
  ],
])('saved %s, a scenario is the same run', async (_how, content) => {
  const { hash, out } = await ran('私の file.YAML', content);
  expect(hash).toBe((await ran('plain.yml', plain)).hash);
  expect(out).toContain('私の-file-7.msgpack');
});

test('saved as UTF-16 without a mark, a scenario is refused with the remedy', async () => {
  expect((await ran('bare.yaml', little(plain))).hash).toContain('save the file as UTF-8');
});

test.each([
  ['raft', 'Raft'],
  ['raft', 'ｒａｆｔ'],
  ['nodes: 3', 'nodes: "3"'],
  ['0.1', "'0.1'"],
  ['true', '"TRUE"'],
  ['fixed', 'Fixed'],
  ['max_entries: 2', 'max_entries: "2"'],
  ['register, reads: 0.5', 'Register, reads: "0.5"'],
  ['holds', 'HOLDS'],
])('%s may be written %s', (right, written) => {
  expect(load(plain).ok).toBe(true);
  expect(load(plain.replace(right, written))).toEqual(load(plain));
});

test('a count of programs may be quoted, and environment values stay strings', () => {
  const found = programsIn('programs: { a: { run: ./a.ts, count: "2", env: { PORT: "80" } } }');
  expect(found?.programs['a']).toMatchObject({ count: 2, env: { PORT: '80' } });
});

test.each([
  ['seed: 7', 'seed: “7”', 11, 'smart quote'],
  ['protocol: raft', '“protocol”: raft', 2, 'smart quote'],
  ['  nodes', '\tnodes', 4, 'found a tab'],
  ['  nodes', '\u00a0\u00a0nodes', 4, 'non-breaking'],
  ['seed: 7', 'seed: 7\u200b', 11, 'invisible'],
  ['  - {', '  – {', 9, 'typographic dash'],
  ['name:', '```yaml\nname:', 1, 'Markdown'],
  ['name:', '// mine\nname:', 1, 'comment'],
  ['seed: 7', 'seed：7', 11, 'full-width colon'],
  ['nodes: 3', 'nodes: "1.000"', 4, 'expected a'],
])('%j written as %j is refused with its line and its cause', (right, written, line, cause) => {
  const loaded = load(plain.replace(right, written));
  const problems = loaded.ok ? [] : loaded.problems.filter((one) => one.line === line);
  expect(problems[0]?.message).toContain(cause);
});

test('a name keeps its smart quotes', () => {
  expect(load(plain.replace('選挙', '“Hi”'))).toMatchObject({ scenario: { name: '“Hi”' } });
});

test('any text is read back from each encoding', () => {
  const same = fc.property(fc.string({ unit: 'grapheme' }), (rest) => {
    const marked = `\ufeffa${rest}`;
    const saved = [Buffer.from(marked), little(marked), little(marked).swap16()];
    for (const bytes of saved) expect(decodeText(bytes)).toBe(`a${rest}`);
  });
  fc.assert(same, { seed: 1 });
});
