/** Reads the inputs of action.yml. The command line checks the values that become its flags. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isFolder } from '../../cli/terminal/index.ts';

type Environment = Readonly<Record<string, string | undefined>>;

export interface Inputs {
  readonly command: string;
  readonly files: readonly string[];
  /** The name of the artifact and the comment. */
  readonly name: string;
  /** The folder that is uploaded as the artifact. */
  readonly traces: string;
  /** The flags that are the same for all scenarios. */
  readonly flags: readonly string[];
  /** A folder with a subfolder for each scenario, or empty. */
  readonly regressions: string;
  /** A folder with a report for each scenario, or empty. */
  readonly junit: string;
  readonly problems: readonly string[];
}

const COMMANDS = ['run', 'search'];
/** Each line of such an input is one use of the flag with the same name. */
const VALUES = [
  'runs',
  'time',
  'seed',
  'jobs',
  'strategy',
  'faults',
  'bounds',
  'machine',
  'skip',
  'bin',
  'max-failures',
  'shrink-attempts',
];
const SWITCHES = ['strict', 'require-all-runs'];

export function readInputs(env: Environment): Inputs {
  const input = (name: string): string =>
    env[`INPUT_${name.toUpperCase().replaceAll('-', '_')}`]?.trim() ?? '';
  const problems: string[] = [];

  const command = input('command') || 'search';
  if (!COMMANDS.includes(command)) problems.push('the input "command" must be run or search');

  const files = linesOf(input('scenarios')).flatMap(filesAt);
  if (files.length === 0) {
    problems.push('no scenario found: list files or folders in the input "scenarios"');
  }

  const flags = VALUES.flatMap((name) => linesOf(input(name)).map((line) => `--${name}=${line}`));
  for (const name of SWITCHES) {
    const value = input(name).toLowerCase() || 'false';
    if (value === 'true') flags.push(`--${name}`);
    else if (name === 'strict' && /^\d/.test(value)) flags.push(`--strict=${value}`);
    else if (value !== 'false') problems.push(`the input "${name}" must be true or false`);
  }

  const name = (input('name') || 'schism').replaceAll(/[^\p{L}\p{N}_]+/gu, '-');
  return {
    command,
    files,
    name,
    traces: `out/${name}`,
    flags,
    regressions: input('regressions'),
    junit: input('junit'),
    problems,
  };
}

function linesOf(text: string): string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

function filesAt(path: string): string[] {
  if (!isFolder(path)) return [path];
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.ya?ml$/i.test(file))
    .toSorted()
    .map((file) => join(path, file));
}
