/** Runs the command line with this process's arguments and streams. */
import { processIo } from './terminal/index.ts';
import { reportError, runCli } from './program.ts';

export function start(): Promise<void> {
  const io = processIo();
  const args = process.argv.slice(2);
  process.on('uncaughtException', (error) => {
    // Node would exit with 1, which is our code for a violation.
    void import('./uncaught.ts').then(({ classifyUncaught }) => {
      process.exit(reportError(classifyUncaught(error), args, io));
    });
  });
  return runCli(args, io);
}
