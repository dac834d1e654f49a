/** The streams, environment and signals of this process. */
import { constants } from 'node:os';
import { whileChecking } from '../../history/polling.ts';
import { ExitCode, ProgressDisplay, signalPoll, signalsDelivered } from '../../support/io/index.ts';
import { codeOf, maskSecrets, readOpen, writingProblem } from '../../support/io/index.ts';
import type { Io } from './io.ts';

/** Sent by Ctrl-C, by `timeout` or `docker stop`, and by a closed terminal. */
const endings = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

const codeOfSignal = (signal: NodeJS.Signals): number => 128 + constants.signals[signal];

export function processIo(): Io {
  const { stdout, stderr, env } = process;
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
  const isLive = stderr.isTTY && (env['CI'] ?? '') === '' && env['TERM'] !== 'dumb';
  const display = new ProgressDisplay(isLive ? stderr.columns || 80 : 0);
  // Progress must not land in the middle of a line.
  const writeTo =
    (stream: NodeJS.WriteStream, shown: (text: string) => string = maskSecrets) =>
    (text: string) =>
      display.interrupt(() => stream.write(shown(text)), /[^\n]$/.test(text.slice(-1)));
  let received: NodeJS.Signals | null = null;
  const poll = signalPoll(
    () => received,
    (signal) => {
      display.end();
      stderr.write('interrupted: the check of a history has not ended, so nothing more is saved\n');
      process.exit(codeOfSignal(signal));
    },
  );
  return {
    env,
    out: { isTty: stdout.isTTY, columns: Math.max(stdout.columns ?? stderr.columns ?? 0, 60) },
    err: { isTty: stderr.isTTY },
    print: writeTo(stdout),
    printUnmasked: writeTo(stdout, (text) => text),
    drained: () => new Promise((resolve) => stdout.write('', resolve)),
    note: writeTo(stderr),
    progress: {
      begin(fallback, { isBlocking, isJson }) {
        if (env['SCHISM_PROGRESS'] === '0' || (isJson && !isLive && areStreamsMerged())) return;
        display.begin(fallback, isBlocking);
      },
      end: () => display.end(),
    },
    readInput(atMost) {
      // The user may be typing.
      display.interrupt(() => {}, true);
      const bytes = readOpen(0, atMost);
      display.interrupt(() => {}, false);
      return bytes;
    },
    clock: () => performance.now(),
    onInterrupt(listener) {
      const stop = () => {
        for (const signal of endings) process.off(signal, onSignal);
      };
      function onSignal(signal: NodeJS.Signals) {
        // Without a listener, the next signal kills the process.
        stop();
        received = signal;
        process.exitCode = codeOfSignal(signal);
        listener();
      }
      for (const signal of endings) process.on(signal, onSignal);
      whileChecking(poll);
      // Node drops a signal that it has not yet delivered when the last listener goes.
      return () => void signalsDelivered().then(stop);
    },
    exit(code) {
      process.exitCode = received === null ? code : codeOfSignal(received);
    },
  };
}

/** After `2>&1`, a line of progress would spoil the JSON. */
function areStreamsMerged(): boolean {
  const { fstatSync } = process.getBuiltinModule('node:fs');
  const [out, err] = [fstatSync(1), fstatSync(2)];
  return out.dev === err.dev && out.ino === err.ino;
}
