/** The step of action.yml: tests scenarios, and reports to the job and the pull request. */
import { spawnSync } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { ExitCode } from '../../cli/terminal/index.ts';
import { entryFile } from '../../support/package/index.ts';
import { comment } from './comment.ts';
import { readInputs, type Inputs } from './inputs.ts';
import { reportOf, warningsOf } from './report.ts';
import { testScenarios, type CommandResult } from './scenarios.ts';

void main(readInputs(process.env));

async function main(inputs: Inputs): Promise<void> {
  if (inputs.problems.length > 0) {
    for (const problem of inputs.problems) console.error(`::error::${problem}`);
    process.exitCode = ExitCode.usage;
    return;
  }
  append('GITHUB_OUTPUT', `traces=${inputs.traces}\nartifact=${inputs.name}\n`);
  const results = await testScenarios(inputs, schism);
  const failure = results.find(({ code }) => code !== ExitCode.ok);
  process.exitCode = failure?.code ?? ExitCode.ok;
  for (const warning of warningsOf(results)) warn(warning);
  const report = reportOf(inputs, results);
  append('GITHUB_STEP_SUMMARY', report);
  try {
    await comment(inputs.name, report, failure !== undefined);
  } catch (error) {
    // A pull request from a fork has no write permission. That must not change the result.
    const [why] = String(error).split('\n');
    warn(`no comment was written (${why}); the report is in the job summary`);
  }
}

/** Each command has its own process, so that an invalid file does not stop the others. */
function schism(args: readonly string[], env: Record<string, string>): CommandResult {
  const script = fileURLToPath(entryFile('sim/cli/main.ts') as URL);
  const { status, stdout, stderr } = spawnSync(process.execPath, [script, ...args], {
    encoding: 'utf8',
    maxBuffer: Infinity,
    // `npm_command` makes the printed commands start with `npx`.
    env: { ...process.env, ...env, INPUT_TOKEN: '', npm_command: 'exec' },
  });
  process.stdout.write(stdout);
  process.stderr.write(stderr);
  return { code: status ?? ExitCode.internal, text: stdout + stderr.replaceAll(/^::.*\n/gm, '') };
}

function warn(message: string): void {
  console.error(`::warning::${message.replaceAll(/[%\r\n]/g, encodeURIComponent)}`);
}

function append(variable: string, text: string): void {
  const file = process.env[variable];
  if (file !== undefined) appendFileSync(file, text);
}
