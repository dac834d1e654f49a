/** The command line: all commands, and what becomes of their mistakes. */
import { Command, CommanderError } from 'commander';
import { annotate, ExitCode, ModuleMistake, RunError, UsageError } from './terminal/index.ts';
import type { Io } from './terminal/index.ts';
import { withExamplesFound } from './examples.ts';
import { registerAdvise } from './advise/index.ts';
import { registerCampaign } from './campaign/index.ts';
import { registerCheck } from './check/index.ts';
import { registerCompletion } from './completion/index.ts';
import { registerDoctor } from './doctor/index.ts';
import { registerExplain } from './explain/index.ts';
import { registerInit } from './init/index.ts';
import { registerList } from './list/index.ts';
import { registerMaelstrom } from './maelstrom/index.ts';
import { registerMutants } from './mutants/index.ts';
import { registerReplay } from './replay/index.ts';
import { registerRun } from './run/index.ts';
import { registerSchema } from './schema/index.ts';
import { registerSearch } from './search/index.ts';
import { registerShrink } from './shrink/index.ts';
import { registerTrace } from './trace/index.ts';
import { registerValidate } from './validate/index.ts';
import { registerView } from './view/index.ts';

/** Runs one command line; the exit code goes to `io`. */
export async function runCli(args: readonly string[], io: Io): Promise<void> {
  if (args.length === 1 && (args[0] === '--version' || args[0] === '-V')) {
    io.print(await versionText());
    return;
  }
  try {
    await createProgram(io).parseAsync(args, { from: 'user' });
  } catch (error) {
    io.exit(complain(error, args, io));
  }
}

export function createProgram(io: Io): Command {
  const program = new Command('schism')
    .description('A deterministic simulator for distributed protocols.')
    .usage('[command] [options] [files...]')
    .exitOverride()
    .configureOutput({
      writeOut: (text) => io.print(withExamplesFound(text)),
      writeErr: (text) => io.note(text),
    })
    .configureHelp({ showGlobalOptions: true, sortSubcommands: false })
    .showHelpAfterError('(--help shows what there is)')
    .option('-V, --version', 'print the version of the package and of its trace format')
    .option('--color', 'colour the output, whoever reads it')
    .option('--no-color', 'never colour the output (as NO_COLOR=1)')
    .option('--debug', 'show the stack of an internal error')
    .addHelpText('before', examples)
    .addHelpText('after', footer);
  registerRun(program, io);
  registerSearch(program, io);
  registerCampaign(program, io);
  registerReplay(program, io);
  registerShrink(program, io);
  registerExplain(program, io);
  registerView(program, io);
  registerTrace(program, io);
  registerValidate(program, io);
  registerCheck(program, io);
  registerMaelstrom(program, io);
  registerMutants(program, io);
  registerAdvise(program, io);
  registerDoctor(program, io);
  registerList(program, io);
  registerSchema(program, io);
  registerInit(program, io);
  registerCompletion(program, io);
  return program;
}

/** Says what went wrong, and returns the exit code. */
export function complain(error: unknown, args: readonly string[], io: Io): ExitCode {
  if (error instanceof CommanderError) {
    if (error.exitCode === 0) return ExitCode.ok;
    // commander has said it already, for people.
    const mistake = new UsageError(error.message.replace(/^error: /, ''));
    if (args.includes('--json')) io.print(`${mistakesJson(mistake)}\n`);
    return ExitCode.usage;
  }
  const cause = error instanceof RunError ? error.cause : error;
  const text = error instanceof Error ? error.message : String(error);
  // By its name: its class would load the engine before any help is printed.
  const isModule = cause instanceof Error && cause.name === 'ModuleError';
  const mistake = isModule ? new ModuleMistake(cause, text) : error;
  if (mistake instanceof UsageError) {
    annotate(io, mistake.problems);
    // Who asks for JSON is answered in JSON.
    if (args.includes('--json')) io.print(`${mistakesJson(mistake)}\n`);
    else io.note(`${mistake.message}\n`);
    if (isModule && args.includes('--debug')) io.note(`${cause.stack ?? ''}\n`);
    return ExitCode.usage;
  }
  if (cause instanceof Error && ['EndlessError', 'NotSimulatedError'].includes(cause.name)) {
    io.note(`inconclusive: ${text}\n`);
    return ExitCode.inconclusive;
  }
  io.note(`internal error: ${text}\nThis is a fault of Schism, not yours: please report it.\n`);
  if (args.includes('--debug')) {
    io.note(`${cause instanceof Error ? (cause.stack ?? '') : String(cause)}\n`);
  } else io.note('--debug shows where it happened.\n');
  return ExitCode.internal;
}

/** One `file` when all of the mistakes are in it, as `schism validate` says it. */
function mistakesJson({ problems }: UsageError): string {
  const files = new Set(problems.map(({ file }) => file));
  const [file] = files;
  return JSON.stringify({ ...(files.size === 1 ? { file } : {}), valid: false, problems });
}

async function versionText(): Promise<string> {
  const { packageVersion } = await import('../package/index.ts');
  const { formatVersion } = await import('../trace/index.ts');
  return `schism ${packageVersion()} (trace format ${formatVersion})\n`;
}

const examples = `Examples:
  schism scenarios/split-brain.yaml             run a scenario and tell what happened
  schism scenarios/split-brain.yaml --seed 7    the same with other luck
  schism replay out/split-brain-42.msgpack      run it again, event by event
  schism search scenarios/split-brain.yaml      look for a schedule that breaks it
  schism list                                   protocols, scenarios, invariants, faults, mutants
For schism write npx --no schism in your project, npm run sim -- in the repository.
`;

const footer = `
Exit codes: 0 as expected · 1 a property violated · 2 usage or unusable input ·
3 inconclusive · 4 a replay diverged · 70 our own fault · 130 interrupted · 141 a closed pipe
With --json mistakes are { "valid": false, "problems": [{ "message", "file", "line", … }] }.
"schism <command> --help" says more about a command.`;
