/** README and guide cannot lie: what they show of a command is what the command prints. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { slow } from '../helpers/slow.ts';

const root = join(import.meta.dirname, '../..');
const read = (page: string) => readFileSync(join(root, page), 'utf8');
const text = read('README.md');
const pages = readdirSync(join(root, 'docs'))
  .filter((name) => name.endsWith('.md'))
  .map((name) => `docs/${name}`);

/** A console block: a command behind `$ `, then its output up to the end of the block. */
const block = /```console\n\$ (?:npm run sim --|npx --no schism) ([^\n]+)\n([\s\S]*?)```/g;
/** A picture: the command that draws it is the last one in the sentence before. */
const picture = /`npx --no schism (trace export [^`]+)` draws:\n\n```mermaid\n([\s\S]*?)```/g;
/** In this order, for a command may read what an earlier one wrote. */
const withOutput = [
  'docs/scenarios.md',
  'docs/failures.md',
  'docs/saved-failures.md',
  'docs/search.md',
];
const shown = withOutput.flatMap((file) =>
  [...read(file).matchAll(block), ...read(file).matchAll(picture)].map(
    ([whole, command = '', output = '']) => ({ file, whole, command, output }),
  ),
);

/** `…` on a line of its own stands for any number of lines. */
const anyLines = '…\n';

function outputOf(command: string): string {
  const args = ['scripts/sim.mjs', ...command.split(' ')];
  const { stdout } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  return stdout;
}

/** The block as it should read: the shown lines where they are shortened, the real output else. */
function matches(wanted: string, real: string): boolean {
  // How long something took is another story each time.
  const escape = (part: string) =>
    part
      .replace(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`)
      .replaceAll(/\d+\\\.\d s\b/g, String.raw`\d+\.\d s`);
  const pattern = wanted.split(anyLines).map(escape).join('(?:[^\\n]*\\n)+?');
  return new RegExp(`^${pattern}$`).test(real);
}

describe('the README', () => {
  test('shows the two commands of a newcomer on its first screen', () => {
    const screen = text.split('\n').slice(0, 24).join('\n');
    expect(screen).toContain('npm install && npm run sim -- scenarios/split-brain.yaml');
    expect(screen).toContain('npm test');
  });

  test('leads to the first page of the manual', () => {
    expect(text).toContain('](docs/README.md)');
  });

  test('leads to a manual that needs no page beside the source', () => {
    const link = /\]\(\.\.\/(?:sim|protocols|invariants)\/[^)]*\.md/;
    expect(pages.filter((page) => link.test(read(page)))).toEqual([]);
  });

  test('is the only page for users that needs a checkout to call Schism', () => {
    const calls = pages.filter((page) => read(page).includes('npm run sim'));
    expect(calls).toEqual(['docs/architecture.md']);
  });

  test('shows at least three commands with their output', () => {
    expect(shown.length).toBeGreaterThanOrEqual(3);
  });

  slow.each(shown)('shows what `schism $command` prints', ({ file, whole, command, output }) => {
    // The manual is for the installed package, which prints its own way to call it.
    const real = outputOf(command).replaceAll('npm run sim --', 'npx --no schism');
    expect(real, 'it prints nothing: are the files there that it reads?').not.toBe('');
    if (process.env['UPDATE_GOLDEN'] === '1' && !output.includes(anyLines)) {
      const end = whole.length - output.length - 3;
      const after = `${whole.slice(0, end)}${real}\`\`\``;
      writeFileSync(
        file,
        readFileSync(file, 'utf8').replace(whole, () => after),
      );
      return;
    }
    if (!matches(output, real)) expect(real).toBe(output);
  });
});
