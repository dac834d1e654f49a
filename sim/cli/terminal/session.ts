/** The context of a command: its I/O, and the effect of the global options. */
import { withoutCommands } from './annotations.ts';
import { callName } from './call.ts';
import { folding } from './folding.ts';
import type { Io } from './io.ts';
import type { Paint } from '../../support/io/index.ts';
import { paintFor } from './paint.ts';

/** The options that every command has. */
export interface GlobalOptions {
  readonly color?: boolean;
  readonly debug?: boolean;
}

/** For commands that run code named by a trace or a queue. */
export const allowOutsideOption = [
  '--allow-outside',
  'allow running code from outside this project',
] as const;

/** For commands that report a failure. */
export const verboseOption = [
  '-v, --verbose',
  "also print a failure's causes, the run before shrinking, and all of its files",
] as const;

interface OutputOptions {
  readonly json?: boolean;
  readonly verbose?: number | boolean;
}

export interface TrustOptions extends GlobalOptions {
  readonly allowOutside?: boolean;
}

export interface Session {
  readonly io: Io;
  /** Like `io`, but neither folded nor escaped for GitHub: for output that programs read. */
  readonly exact: Io;
  readonly paint: Paint;
  /** The prefix of printed commands, such as `npm run sim --` or `schism`. */
  readonly call: string;
  readonly isVerbose?: boolean;
}

export function sessionOf(
  io: Io,
  { color, verbose, json }: GlobalOptions & OutputOptions,
): Session {
  return {
    io: folding(withoutCommands(io), json),
    exact: io,
    paint: paintFor(io, color),
    call: callName(io, process.argv[1] ?? ''),
    isVerbose: Boolean(verbose),
  };
}
