/** The subcommands, options and help of `schism trace`. */
import { Option, type Command } from 'commander';
import {
  helpAfterOptions,
  allowOutsideOption,
  sessionOf,
  type GlobalOptions,
  type Io,
} from '../terminal/index.ts';
import { formats, type ExportFlags, type RefreshFlags } from './flags.ts';

export function registerTrace(program: Command, io: Io): void {
  const trace = program
    .command('trace')
    .summary('inspect, compare, export or update trace files')
    .addHelpText('after', help);
  trace
    .command('info')
    .description("Shows a trace's origin, length and result.")
    .argument('<trace>', 'a trace file (.msgpack)')
    .action(async (path: string, _flags: object, command: Command) => {
      const { infoCommand } = await import('./command.ts');
      io.exit(await infoCommand(path, sessionOf(io, command.optsWithGlobals<GlobalOptions>())));
    });
  trace
    .command('diff')
    .description(
      'Shows the first event at which two traces differ. Exits with 1 if they differ, ' +
        'and with 2 if only a part of a run could be compared.',
    )
    .argument('<left>', 'a trace file (.msgpack)')
    .argument('<right>', 'the trace to compare it with')
    .action(async (left: string, right: string, _flags: object, command: Command) => {
      const { diffCommand } = await import('./command.ts');
      io.exit(
        await diffCommand(left, right, sessionOf(io, command.optsWithGlobals<GlobalOptions>())),
      );
    });
  trace
    .command('export')
    .description(
      'Exports a trace as text, JSON lines, plain MessagePack, a Mermaid sequence diagram, ' +
        'a ShiViz log, or a Vitest regression test that fails until the bug is fixed.',
    )
    .argument('<trace>', 'a trace file (.msgpack)')
    .addOption(
      new Option('-f, --format <format>', 'the output format').choices(formats).default('text'),
    )
    .option(...allowOutsideOption)
    .option('-o, --out <file>', 'the output file (default: standard output)')
    .action(async (path: string, _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<ExportFlags>();
      const { exportCommand } = await import('./command.ts');
      io.exit(await exportCommand(path, flags, sessionOf(io, flags)));
    });
  trace
    .command('refresh')
    .description(
      "Updates stored traces after a protocol or the engine has changed. Replays each trace's " +
        'order of events, shrinks the violation again, and replaces the file. If a violation no ' +
        'longer reproduces, leaves that file unchanged and exits with 4.',
    )
    .argument('<traces...>', 'trace files (.msgpack)')
    .option(...allowOutsideOption)
    .option('--dry-run', 'report what would change, without writing files')
    .action(async (paths: readonly string[], _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<RefreshFlags>();
      const { refreshCommand } = await import('./refresh.ts');
      io.exit(await refreshCommand(paths, flags, sessionOf(io, flags)));
    });
}

const help = helpAfterOptions({
  examples: [
    ['Record a trace', 'schism run scenarios/split-brain.yaml'],
    ['Summarize it', 'schism trace info out/split-brain-42.msgpack'],
    [
      'Export a sequence diagram',
      'schism trace export --format mermaid out/split-brain-42.msgpack',
    ],
    ['Record another seed', 'schism run scenarios/split-brain.yaml --seed 7'],
    [
      'Find the first difference (exit code 1)',
      'schism trace diff out/split-brain-42.msgpack out/split-brain-7.msgpack',
    ],
    [
      'Check whether a trace is out of date',
      'schism trace refresh --dry-run out/split-brain-42.msgpack',
    ],
  ],
});
