/** The options and help of `schism view`. */
import type { Command } from 'commander';
import { helpAfterOptions, allowOutsideOption, sessionOf, type Io } from '../terminal/index.ts';
import type { ViewFlags } from './flags.ts';

export function registerView(program: Command, io: Io): void {
  program
    .command('view')
    .summary('step through, compare and fork traces in a browser')
    .description(
      'Opens one trace, or two side by side, in the viewer. It shows a space-time diagram, node ' +
        'states, logs and causes. You can fork the run at any step and continue with different ' +
        'messages and faults.',
    )
    .argument('[traces...]', 'one or two trace files (.msgpack)')
    .option('--html <path>', 'write self-contained HTML instead of starting a server')
    .option('--port <number>', 'serve on this port (default: a free one)')
    .option('--story', 'if the trace stores no story, run your own code to tell it')
    .option(...allowOutsideOption)
    .option('--no-open', 'do not open the browser')
    .option(
      '--lessons [id]',
      'list the lessons; or open one by its id, the course (all), or your own file or folder',
    )
    .option('--solution <links...>', "check these links or files against the lesson's challenge")
    .option(
      '--live [protocol]',
      'run a live cluster: raft (default), multi-paxos, pbft or your module',
    )
    .addHelpText('after', help)
    .action(async (paths: string[], _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<ViewFlags>();
      const { viewCommand } = await import('./command.ts');
      io.exit(await viewCommand(paths, flags, sessionOf(io, flags)));
    });
}

const help = helpAfterOptions({
  examples: [
    ['Record a trace', 'schism run scenarios/split-brain.yaml'],
    ['Open it in the browser', 'schism view out/split-brain-42.msgpack'],
    ['Write an HTML file to share', 'schism view --html out/run.html out/split-brain-42.msgpack'],
    ['Record another seed', 'schism run scenarios/split-brain.yaml --seed 7'],
    ['Compare the two runs', 'schism view out/split-brain-42.msgpack out/split-brain-7.msgpack'],
    ['Write a live cluster for a lecture', 'schism view --live pbft --html out/live.html'],
    ['List the lessons', 'schism view --lessons'],
    ['Open the course at its index', 'schism view --lessons all'],
    ['Write the course into a folder', 'schism view --lessons all --html out/course'],
    ['Open a lesson', 'schism view --lessons lessons/figure-8'],
  ],
  notes: [
    'The server accepts connections only from this machine, and reloads a trace when its ' +
      'file changes. The viewer makes no other network requests. Forking a run of programs ' +
      'runs their code.',
  ],
  exitCodes: {
    0: 'the file was written, the server was stopped, or all solutions are right',
    1: 'a solution does not solve the challenge',
    2: 'a trace, lesson or solution is unusable, or the options are invalid',
  },
});
