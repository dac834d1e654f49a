/** Registers all commands, and turns their errors into messages and exit codes. */
import { Command, CommanderError } from 'commander';
import {
  helpAfterOptions,
  annotate,
  answerGuesses,
  ExitCode,
  folding,
  UserModuleError,
  RunError,
  StartEndedError,
  UsageError,
} from './terminal/index.ts';
import type { Io } from './terminal/index.ts';
import { withExamplesFound } from './examples.ts';
import { expandPatterns } from './patterns.ts';
import { withoutStrictValue } from './strict-flag.ts';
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
import { registerTry } from './try/index.ts';
import { registerValidate } from './validate/index.ts';
import { registerView } from './view/index.ts';

/** Runs one command line; the exit code goes to `io`. */
export async function runCli(args: readonly string[], io: Io): Promise<void> {
  if (args.length === 1 && (args[0] === '--version' || args[0] === '-V')) {
    io.print(await versionText());
    return;
  }
  try {
    const program = createProgram(io);
    if (args.length === 0) {
      program.configureOutput({ writeErr: (text) => io.note(withExamplesFound(text)) });
      program.help({ error: true });
    }
    await program.parseAsync(withoutStrictValue(args), { from: 'user' });
  } catch (error) {
    const code = reportError(error, args, io);
    if (code === ExitCode.inconclusive && args.includes('--json')) {
      const { stopVerdict } = await import('../pipeline/index.ts');
      // JSON form: If the code cannot be simulated
      io.print(`${JSON.stringify({ verdict: stopVerdict(error) })}\n`);
    }
    io.exit(code);
  } finally {
    io.progress?.end();
  }
}

/** These commands are often over at once, and must not pay for the thread that shows progress. */
const QUICK = ['run', 'validate', 'list', 'schema', 'init', 'completion'];

function beginProgress(command: Command, io: Io): void {
  const { quiet, json } = command.opts<{ quiet?: boolean; json?: boolean }>();
  const name = command.name();
  // `campaign work` waits for jobs until it is stopped.
  if (quiet === true || name === 'work') return;
  const how = { isBlocking: !QUICK.includes(name), isJson: json === true };
  const group = command.parent?.parent ? `${command.parent.name()} ` : '';
  io.progress?.begin(`${group}${name}: working`, how);
}

/** The commands by use, in the order of the help. */
const GROUPS = {
  'Run a scenario:': [registerRun, registerValidate, registerList],
  'Search for bugs:': [registerSearch, registerCampaign, registerMutants],
  'Replay and fix a failure:': [registerReplay, registerExplain, registerShrink, registerTrace],
  'Teach, or start a project:': [registerView, registerInit],
  'Test your own programs:': [registerTry, registerMaelstrom, registerCheck],
  'Get advice:': [registerAdvise, registerDoctor],
  'Editors, shells and help:': [registerSchema, registerCompletion],
};

export function createProgram(io: Io): Command {
  const program = new Command('schism')
    .description(
      'Schism finds the crash, partition or race that breaks a distributed system. It runs ' +
        'protocols and programs on a simulated network, disk and clock, so every failure ' +
        'reproduces from its seed.',
    )
    .usage('[command] [options] [files...]')
    .exitOverride()
    .configureOutput({
      writeOut: (text) => io.print(withExamplesFound(text)),
      writeErr: (text) => folding(io).note(text),
    })
    .configureHelp({ showGlobalOptions: true, sortSubcommands: false })
    .showHelpAfterError('(use --help for usage)')
    .option('-V, --version', 'print the version of the package and of its trace format')
    .option('--color', 'colour the output, even if it is not a terminal')
    .option('--no-color', 'never colour the output (same as NO_COLOR=1)')
    .option('--debug', 'show the stack trace of an internal error')
    .hook('preAction', (_program, command) => expandPatterns(command))
    .hook('preAction', (_program, command) => beginProgress(command, io))
    .addHelpText('after', help);
  for (const [heading, registrations] of Object.entries(GROUPS)) {
    program.commandsGroup(heading);
    for (const register of registrations) register(program, io);
  }
  // Only an explicit help command joins the last group.
  program.helpCommand(true);
  for (const command of program.commands) answerGuesses(command);
  return program;
}

/** Prints an error, and returns its exit code. */
export function reportError(error: unknown, args: readonly string[], exact: Io): ExitCode {
  const io = folding(exact, args.includes('--json'));
  if (error instanceof CommanderError) {
    if (error.exitCode === 0) return ExitCode.ok;
    // commander has already printed the message as text.
    const mistake = new UsageError(error.message.replace(/^error: /, ''));
    // JSON form: After a mistake in the input
    if (args.includes('--json')) io.print(`${JSON.stringify(inputErrorJson(mistake))}\n`);
    return ExitCode.usage;
  }
  if (error instanceof StartEndedError) {
    io.note(`interrupted: ${error.message}\n`);
    return ExitCode.interrupted;
  }
  const cause = error instanceof RunError ? error.cause : error;
  const text = error instanceof Error ? error.message : String(error);
  // Compare by name: importing the class would load the engine even for --help.
  const isModule = cause instanceof Error && cause.name === 'ModuleError';
  const mistake = isModule ? new UserModuleError(cause, text) : error;
  if (mistake instanceof UsageError) {
    annotate(exact, mistake.problems);
    // With --json, errors are JSON too.
    // JSON form: After a mistake in the input
    if (args.includes('--json')) io.print(`${JSON.stringify(inputErrorJson(mistake))}\n`);
    else io.note(`${mistake.message}\n`);
    if (isModule && args.includes('--debug')) io.note(`${cause.stack ?? ''}\n`);
    return ExitCode.usage;
  }
  if (cause instanceof Error && ['EndlessError', 'NotSimulatedError'].includes(cause.name)) {
    io.note(`inconclusive: ${text}\n`);
    return ExitCode.inconclusive;
  }
  io.note(`internal error: ${text}\nThis is a bug in Schism: please report it.\n`);
  if (args.includes('--debug')) {
    io.note(`${cause instanceof Error ? (cause.stack ?? '') : String(cause)}\n`);
  } else io.note('Add --debug to see the stack trace.\n');
  return ExitCode.internal;
}

/**
 * Formats an input error as JSON, as `schism validate` does. Includes `file` if all problems are in
 * one file.
 */
function inputErrorJson({ problems }: UsageError) {
  const files = new Set(problems.map(({ file }) => file));
  const [file] = files;
  return { ...(files.size === 1 ? { file } : {}), valid: false, problems };
}

async function versionText(): Promise<string> {
  const { packageVersion } = await import('../support/package/index.ts');
  const { formatVersion } = await import('../trace/index.ts');
  return `schism ${packageVersion()} (trace format ${formatVersion})\n`;
}

const help = helpAfterOptions({
  examples: [
    ['Run a scenario and see what happened', 'schism scenarios/split-brain.yaml'],
    ['Reproduce that run from its trace', 'schism replay out/split-brain-42.msgpack'],
    [
      'Search for faults that violate an invariant',
      'schism search scenarios/split-brain.yaml --runs 1000',
    ],
    ['List the built-in protocols', 'schism list protocols'],
  ],
  notes: [
    'In these examples, replace "schism" with "npx --no schism" in your project, or with ' +
      '"npm run sim --" in a checkout of Schism. "schism <command> --help" describes a command. ' +
      'docs/commands.md describes the output of --json.',
  ],
  exitCodes: {
    0: 'passed',
    1: 'an invariant was violated (replay exits with 0 if the run matches its trace)',
    2: 'invalid input or options',
    3: 'inconclusive',
    4: 'a replay diverged',
    70: 'internal error',
    130: 'SIGINT (Ctrl-C)',
    141: 'broken pipe',
    143: 'SIGTERM',
  },
});
