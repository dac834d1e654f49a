/** The streams, environment and signals of this process. */
import { constants } from 'node:os';
import { ExitCode } from '../../io/index.ts';
import { codeOf, maskSecrets, readOpen, writingProblem } from '../../io/index.ts';
import type { Io } from './io.ts';

/** Sent by Ctrl-C, by `timeout` or `docker stop`, and by a closed terminal. */
const endings = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export function processIo(): Io {
  const { stdout, stderr, env } = process;
  let interrupted: number = ExitCode.interrupted;
  for (const stream of [stdout, stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      // The reader closed the pipe (`| head`). The command did not finish, so it must not exit with
      // 0.
      if (error.code === 'EPIPE') process.exit(ExitCode.closedPipe);
      if (stream === stdout) {
        stderr.write(`${writingProblem('standard output', codeOf(error))}\n`);
      }
      process.exit(ExitCode.usage);
    });
  }
  return {
    env,
    out: { isTty: stdout.isTTY, columns: Math.max(stdout.columns ?? 0, 60) },
    err: { isTty: stderr.isTTY },
    print: (text) => void stdout.write(maskSecrets(text)),
    note: (text) => void stderr.write(maskSecrets(text)),
    readInput: (atMost) => readOpen(0, atMost),
    clock: () => performance.now(),
    onInterrupt(listener) {
      const stop = () => {
        for (const signal of endings) process.off(signal, onSignal);
      };
      function onSignal(signal: NodeJS.Signals) {
        // Without a listener, the next signal kills the process.
        stop();
        interrupted = 128 + constants.signals[signal];
        listener();
      }
      for (const signal of endings) process.on(signal, onSignal);
      return stop;
    },
    exit(code) {
      process.exitCode = code === ExitCode.interrupted ? interrupted : code;
    },
  };
}
