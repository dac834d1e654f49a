/** The command line in this process: its arguments, its streams, its end. */
import { processIo } from './terminal/index.ts';
import { complain, runCli } from './program.ts';

export function start(): Promise<void> {
  const io = processIo();
  const args = process.argv.slice(2);
  process.on('uncaughtException', (error) => {
    // Node would end with 1, which says that a property is violated.
    void import('./uncaught.ts').then(({ blamed }) => {
      process.exit(complain(blamed(error), args, io));
    });
  });
  return runCli(args, io);
}
