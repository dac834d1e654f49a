// node grade.mjs [STAGE...] [--all] [--seed N] [--runs N]: searches each stage for a failure.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

const folder = dirname(fileURLToPath(import.meta.url));
const manifest = createRequire(import.meta.url).resolve('schism/package.json');
const schism = join(dirname(manifest), JSON.parse(readFileSync(manifest, 'utf8')).bin.schism);
const stages = readdirSync(join(folder, 'stages')).filter((name) => name.endsWith('.yaml'));

const { values, positionals } = readArguments();
const results = [];
for (const file of stages.toSorted((a, b) => parseInt(a) - parseInt(b) || (a < b ? -1 : 1))) {
  const number = parseInt(file);
  if (positionals.length > 0 && !positionals.includes(String(number))) continue;
  const { runs = '150', seed = '1' } = values;
  const args = [schism, 'search', `stages/${file}`, '--runs', runs, '--seed', seed];
  const { status } = spawnSync(process.execPath, args, { cwd: folder, stdio: 'inherit' });
  // An inconclusive search has shown nothing, so it is no pass.
  const verdict = ['passed', 'FAILED', 'ERROR', 'INCONCLUSIVE'][status ?? 2] ?? 'ERROR';
  const text = readFileSync(join(folder, 'stages', file), 'utf8');
  const [, name = file] = /^name: '(.*)'/m.exec(text) ?? [];
  const [, hint = ''] = /^description: >\r?\n((?: .*\r?\n)+)/m.exec(text) ?? [];
  results.push(`${verdict}  ${name}\n${status === 0 ? '' : hint}`);
  console.log();
  if (status === 0) continue;
  process.exitCode = 1;
  if (values.all !== true) break;
}
process.stdout.write(results.join(''));

function readArguments() {
  try {
    const options = /** @type {const} */ ({
      all: { type: 'boolean' },
      seed: { type: 'string' },
      runs: { type: 'string' },
    });
    const parsed = parseArgs({ options, allowPositionals: true });
    const known = stages.map((file) => String(parseInt(file)));
    const unknown = parsed.positionals.filter((stage) => !known.includes(stage));
    if (unknown.length > 0) throw new Error(`there is no stage ${unknown.join(', ')}`);
    return parsed;
  } catch (error) {
    if (error instanceof Error) console.error(error.message);
    console.error('Usage: node grade.mjs [STAGE...] [--all] [--seed N] [--runs N]');
    return process.exit(2);
  }
}
