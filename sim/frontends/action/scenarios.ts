/** Passes each scenario to the command line, and keeps the files of those that do not pass. */
import { cpSync, mkdtempSync, rmdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { ExitCode, filesOf, isFolder, ownFormatOf } from '../../cli/terminal/index.ts';
import { readVerdict, VERDICT_FILE } from '../../cli/testing/index.ts';
import type { Inputs } from './inputs.ts';

export interface CommandResult {
  readonly code: number;
  /** What the command printed. */
  readonly text: string;
}

export interface ScenarioResult extends CommandResult {
  readonly file: string;
  readonly verdict: ReturnType<typeof readVerdict>;
}

type CommandLine = (
  args: readonly string[],
  env: Record<string, string>,
) => CommandResult | Promise<CommandResult>;

export async function testScenarios(
  inputs: Inputs,
  schism: CommandLine,
): Promise<ScenarioResult[]> {
  const results: ScenarioResult[] = [];
  for (const [i, file] of inputs.files.entries()) {
    const out = `${inputs.traces}/${i + 1}/`;
    const stem = relative('.', file)
      .replace(/\.ya?ml$/i, '')
      .replaceAll('..', '_');
    const regressions = inputs.regressions && join(inputs.regressions, stem);
    const flags = ['--no-color', '--out', out, ...inputs.flags];
    if (regressions) flags.push('--regressions', regressions);
    if (inputs.junit) flags.push('--junit', join(inputs.junit, `${stem}.xml`));

    const result = await runForVerdict(schism, [inputs.command, ...flags, '--', file]);
    results.push({ ...result, file });
    if (result.code === ExitCode.ok) removeOwnFiles(out);
    else if (regressions && isFolder(regressions)) {
      // New files reach the author with the traces.
      cpSync(regressions, join(inputs.traces, 'regressions', stem), {
        recursive: true,
        force: false,
      });
    }
  }
  return results;
}

/** The folder stays if the user has a file in it. */
function removeOwnFiles(folder: string): void {
  const paths = filesOf(folder).map((name) => join(folder, name));
  const own = paths.filter((path) => ownFormatOf(path) !== null);
  for (const path of own) rmSync(path);
  if (isFolder(folder) && own.length === paths.length) rmdirSync(folder);
}

async function runForVerdict(
  schism: CommandLine,
  args: readonly string[],
): Promise<Omit<ScenarioResult, 'file'>> {
  const folder = mkdtempSync(join(tmpdir(), 'schism-action-'));
  const path = join(folder, 'verdict.json');
  try {
    const result = await schism(args, { [VERDICT_FILE]: path });
    return { ...result, verdict: readVerdict(path) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
