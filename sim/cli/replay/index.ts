/** The options and help of `schism replay`. */
import type { Command } from 'commander';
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
    .argument('<trace>', 'a trace file (.msgpack)')
    .option(
      '--lenient',
      'follow the recorded order of events where possible, without comparing them',
    )
    .option('--inspect', "wait for a debugger, and pause in your program's code")
    .option('--at <event>', 'with --inspect: the event to pause at (default: the violating event)')
    .option(...allowOutsideOption)
    .option('--json', 'print only the result, as JSON')
    .addHelpText('after', help)
    .action(async (path: string, _flags: object, command: Command) => {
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
      'Follow its order of events after the code has changed',
      'schism replay out/split-brain-42.msgpack --lenient',
    ],
  ],
  exitCodes: {
    0: 'the same run; with --lenient, no invariant is violated',
    1: 'with --lenient, an invariant is violated',
    2: 'the trace is damaged, or its scenario is invalid',
    3: 'inconclusive: a rule could not be checked, because it is a function in a test',
    4: 'the run diverged from the trace',
  },
});
