/**
 * The commands that a scenario starts. An interpreter runs whatever its arguments and variables
 * say, so a consent to one use of a command covers no other.
 */
import { basename, dirname, resolve } from 'node:path';
import { isFilePath, isJavaScript, isServer, programsIn } from '../../scenario/index.ts';
import { isCommand, type ProgramConfig } from '../../scenario/index.ts';
import { commandStepsIn, withServices } from './compose.ts';

interface Command {
  readonly name: string;
  /** Null if it is installed, whatever its place. */
  readonly path: string | null;
  /** All that decides what it does. */
  readonly use: string;
}

/** With one of these variables, even an executable of the project loads other code. */
const LOADS_CODE = /^(?:LD_|PERL5|RUBY(?:OPT|LIB)|PYTHON(?:PATH|HOME)|BASH_ENV)|_OPTIONS$/;

export async function commandsIn(text: string, file: string): Promise<Command[]> {
  const filled = await withServices(text, file);
  const section = typeof filled === 'string' ? programsIn(filled) : null;
  const { programs = {}, setup = '', maelstrom } = section ?? {};
  const installed = (await commandStepsIn(text, file)).filter(({ isInstalled }) => isInstalled);
  const folder = dirname(file);
  const varied = Object.values(programs).map(({ vary }) => vary);
  return [
    ...installed.map(({ file: path, args, env, cwd }) => ({
      name: [basename(path), ...args].join(' '),
      path,
      use: JSON.stringify([args, env, cwd, varied.filter(Boolean)]),
    })),
    ...Object.values(programs).flatMap((program) =>
      commandsOf({ ...program, args: maelstrom?.args ?? program.args }, folder),
    ),
    ...(isFilePath(setup) && !isJavaScript(setup)
      ? [{ name: setup, path: resolve(folder, setup), use: 'setup' }]
      : []),
  ];
}

/** What a program starts on the model of Linux, apart from an installed command in `run`. */
function commandsOf(program: ProgramConfig, folder: string): Command[] {
  const { run, args, env, vary, start, next, options, runtime, cwd } = program;
  const bin = typeof options['bin'] === 'string' ? options['bin'] : run;
  const home = cwd === undefined ? null : resolve(folder, cwd);
  // The copy of a scenario in a trace has other relative paths.
  const isPath = (name: string): boolean => isFilePath(name) && !isCommand(name);
  const { bin: _, schema: __, ...settings } = options;
  const use = JSON.stringify([isPath(run) || run, args, env, vary, start, settings, start || home]);
  const variables = Object.keys({ ...env, ...vary, ...start?.env });
  const loadsCode = variables.some((name) => LOADS_CODE.test(name));
  const commandOf = (name: string): Command =>
    isPath(name) && !loadsCode
      ? { name, path: resolve(folder, name), use }
      : { name: basename(name), path: null, use };
  if (runtime !== undefined) return [commandOf('node')];
  const helpers = [...(start?.init ?? []), ...(start?.form ?? [])].map(
    (command) => (Array.isArray(command) ? command : command.run)[0] ?? '',
  );
  const isExecutable = isPath(run) && !isJavaScript(run);
  const isReal = isServer(program) || bin !== run || options['engine'] === 'server';
  if (!isExecutable && !isReal) return [];
  return [bin, ...next, ...helpers].map(commandOf);
}
