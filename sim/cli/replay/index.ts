/** The options and help of `schism replay`. */
import { Option, type Command } from 'commander';
import { helpAfterOptions, allowOutsideOption, sessionOf, type Io } from '../terminal/index.ts';
import type { ReplayFlags } from './flags.ts';

export function registerReplay(program: Command, io: Io): void {
  program
    .command('replay')
    .summary('reproduce a recorded run and compare every event')
    .description(
      'Replays a trace and compares its times, messages, faults and states with the recording. ' +
        'Reports the first event that differs, if any.',
    )
    .argument('[trace]', 'a trace file (.msgpack); without one, the latest are listed')
    .addOption(new Option('-s, --seed <seed>').hideHelp())
    .option('--lenient', 'after a change of the code: search near the recorded run for its failure')
    .option('--prints', 'show every event, and all that programs print')
    .option('--stacks', 'show the stack of each thread of the Linux nodes')
    .option('--core [node]', 'write a core file of a Linux node, for gdb or Delve')
    .option('--inspect', 'wait for a debugger, and pause in your JavaScript')
    .option(
      '--at <event>',
      'the event for --stacks, --core or --inspect (default: the violating event)',
    )
    .option(...allowOutsideOption)
    .option('-v, --verbose', 'with --lenient, also print how many runs and events were tried')
    .option('--json', 'print only the result, as JSON')
    .addHelpText('after', help)
    .action(async (path: string | undefined, _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<ReplayFlags>();
      const { replayCommand } = await import('./command.ts');
      io.exit(await replayCommand(path, flags, sessionOf(io, flags)));
    });
}

const help = helpAfterOptions({
  examples: [
    ['Record a trace', 'schism run scenarios/split-brain.yaml'],
    ['Replay it', 'schism replay out/split-brain-42.msgpack'],
    [
      'Check it again after the code has changed',
      'schism replay out/split-brain-42.msgpack --lenient',
    ],
  ],
  exitCodes: {
    0: 'the same run; with --lenient, no invariant is violated',
    1: 'with --lenient, an invariant is violated',
    2: 'the trace is damaged, or its scenario is invalid',
    3: 'inconclusive: a rule is a function in a test; with --lenient, no run tested the invariant',
    4: 'the run diverged from the trace',
  },
});
