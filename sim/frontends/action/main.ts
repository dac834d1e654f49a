/** The step of action.yml: runs scenarios, and reports to the job and the pull request. */
import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, readdirSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { ExitCode, isFolder } from '../../cli/terminal/index.ts';
import { comment } from './comment.ts';
import { reportOf, type Failure } from './report.ts';

const { env } = process;
const name = (env['INPUT_NAME'] || 'schism').replaceAll(/[^\p{L}\p{N}_]+/gu, '-');
const traces = `out/${name}`;
const files = (env['INPUT_SCENARIOS'] ?? '').split('\n').flatMap((line) => filesAt(line.trim()));
if (files.length === 0) {
  console.error('::error::no scenario found: list files or folders in the input "scenarios"');
  process.exit(ExitCode.usage);
}

append('GITHUB_OUTPUT', `traces=${traces}\n`);
const failures = files.flatMap((file, i) => failureOf(file, `${traces}/${i + 1}/`) ?? []);
process.exitCode = failures[0]?.code ?? ExitCode.ok;
const report = reportOf({ name, traces, count: files.length, failures });
append('GITHUB_STEP_SUMMARY', report);
comment(name, report, failures.length > 0).catch((error: unknown) => {
  // A pull request from a fork has no write permission. That must not change the result.
  const [why] = String(error).split('\n');
  console.error(`::warning::no comment was written (${why}); the report is in the job summary`);
});

function filesAt(path: string): string[] {
  if (!isFolder(path)) return path === '' ? [] : [path];
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.ya?ml$/i.test(file))
    .toSorted()
    .map((file) => join(path, file));
}

/** Runs a scenario in its own process, so that an invalid file does not stop the others. */
function failureOf(file: string, out: string): Failure | null {
  const main = join(import.meta.dirname, '../../cli/main.js');
  const folder = env['INPUT_REGRESSIONS'];
  const own = relative('.', file)
    .replace(/\.ya?ml$/i, '')
    .replaceAll('..', '_');
  const kept = folder ? ['--regressions', join(folder, own)] : [];
  const args = [main, 'run', '--no-color', '--out', out, ...kept, '--', file];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    encoding: 'utf8',
    maxBuffer: Infinity,
    // Makes the printed commands start with `npx`.
    env: { ...env, INPUT_TOKEN: '', npm_command: 'exec' },
  });
  process.stdout.write(stdout);
  process.stderr.write(stderr);
  const text = stdout + stderr.replaceAll(/^::.*\n/gm, '');
  // New files reach the author with the traces.
  if (status !== ExitCode.ok && folder && isFolder(join(folder, own)))
    cpSync(join(folder, own), join(traces, 'regressions', own), { recursive: true });
  if (status !== ExitCode.ok) return { code: status ?? ExitCode.internal, text };
  rmSync(out, { recursive: true, force: true });
  return null;
}

function append(variable: string, text: string): void {
  const file = env[variable];
  if (file !== undefined) appendFileSync(file, text);
}
