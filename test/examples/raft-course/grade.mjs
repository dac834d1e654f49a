// node grade.mjs [STAGE...] [--all] [--seed N] [--runs N]: searches each stage for a failure.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { search } from 'schism';

const RUNS = 25;
/** A search in which a kind of fault never came up is repeated with this many runs. */
const MORE_RUNS = 100;
/** Each run draws one case of its file. With this many runs for each, hardly any is left out. */
const RUNS_PER_CASE = 9;
const USAGE = 'Usage: node grade.mjs [STAGE...] [--all] [--seed N] [--runs N]';

const wayHere = relative('.', dirname(fileURLToPath(import.meta.url)));
process.chdir(wayHere || '.');
const read = (/** @type {string} */ file) => readFileSync(file, 'utf8');
// The cases of a stage come first: they are short, and name the rule that was broken.
const scenarios = ['cases', 'stages']
  .flatMap((folder) =>
    readdirSync(folder)
      .filter((name) => name.endsWith('.yaml'))
      .toSorted((a, b) => (a < b ? -1 : 1))
      .map((name) => ({ stage: parseInt(name), file: `${folder}/${name}` })),
  )
  .toSorted((a, b) => a.stage - b.stage);

const { values, positionals } = readArguments();
build();
const results = [];
for (const { stage, file } of scenarios) {
  if (positionals.length > 0 && !positionals.includes(String(stage))) continue;
  const [, name = file] = /^name: '(.*)'/m.exec(read(file)) ?? [];
  const [, hint = ''] = /^description: >\r?\n((?: .*\r?\n)+)/m.exec(read(file)) ?? [];
  console.log(`Searching ${file}`);
  const verdict = await verdictOf(file);
  results.push(`${verdict}  ${name}\n${verdict === 'passed' ? '' : folded(hint)}`);
  if (verdict === 'passed') continue;
  process.exitCode = 1;
  if (values.all !== true) break;
}
process.stdout.write(`\n${results.join('')}`);

/** @typedef {{ outcome: string, reasons: { code: string }[] }} Verdict */

/**
 * @param {string} file
 * @returns {Promise<string>}
 */
async function verdictOf(file, runs = runsOf(file)) {
  // Fewer runs than usual are a quick look, which only warns of what it has left untested.
  const strict = Number(values.runs ?? RUNS) >= RUNS;
  try {
    await search(file, { runs, strict, seed: values.seed ?? 1, maxFailures: 1 });
    return 'passed';
  } catch (error) {
    const { message, verdict } = /** @type {Error & { verdict?: Verdict }} */ (error);
    const lacksFaults = verdict?.reasons.some(({ code }) => code === 'fault-hit-nothing');
    if (lacksFaults && runs < MORE_RUNS) return verdictOf(file, MORE_RUNS);
    console.log(`\n${message}\n`);
    if (wayHere !== '') console.log(`To use these paths and commands, first run: cd ${wayHere}`);
    // An inconclusive search has shown nothing, so it is no pass.
    return verdict?.outcome.toUpperCase() ?? 'ERROR';
  }
}

/**
 * Indented rows that fit into 80 columns.
 * @param {string} text
 */
function folded(text) {
  const rows = text.replaceAll(/\s+/g, ' ').match(/\S.{0,77}(?= |$)|\S+/g) ?? [];
  return rows.map((row) => `  ${row.trimEnd()}\n`).join('');
}

/** @param {string} file */
function runsOf(file) {
  if (file.startsWith('stages/')) return Number(values.runs ?? RUNS);
  const cases = read(file.replace(/yaml$/, 'ts')).match(/^\s+async ['"]/gm)?.length ?? 1;
  return cases * RUNS_PER_CASE;
}

/** A server in a compiled language names its build command in package.json. */
function build() {
  const command = JSON.parse(read('package.json')).scripts?.build;
  if (command === undefined) return;
  if (process.platform !== 'linux' || process.arch !== 'x64') {
    console.log(
      'INCONCLUSIVE  Nothing was graded, because a compiled server needs Linux on x64.\n' +
        'On Windows with an x64 processor, use WSL 2 ("wsl --install"). Otherwise use a remote\n' +
        'machine or a CI runner. The course in TypeScript runs anywhere: schism init --raft',
    );
    process.exit(3);
  }
  if (spawnSync(command, { shell: true, stdio: 'inherit' }).status === 0) return;
  console.log(`\nERROR  Nothing was graded, because this command failed: ${command}`);
  process.exit(1);
}

function readArguments() {
  try {
    const options = /** @type {const} */ ({
      all: { type: 'boolean' },
      seed: { type: 'string' },
      runs: { type: 'string' },
    });
    const parsed = parseArgs({ options, allowPositionals: true });
    const known = scenarios.map(({ stage }) => String(stage));
    const unknown = parsed.positionals.filter((stage) => !known.includes(stage));
    if (unknown.length > 0) throw new Error(`there is no stage ${unknown.join(', ')}`);
    if (!/^[1-9]\d*$/.test(parsed.values.runs ?? '1')) throw new Error('--runs needs a number');
    return parsed;
  } catch (error) {
    if (error instanceof Error) console.error(error.message);
    console.error(USAGE);
    return process.exit(2);
  }
}
