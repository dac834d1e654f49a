/** The context of a command: its I/O, and the effect of the global options. */
import { withoutCommands } from './annotations.ts';
import { callName } from './call.ts';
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

export interface TrustOptions extends GlobalOptions {
  readonly allowOutside?: boolean;
}

export interface Session {
  readonly io: Io;
  /** Like `io`, but not escaped for GitHub: for machine-readable output and workflow commands. */
  readonly exact: Io;
  readonly paint: Paint;
  /** The prefix of printed commands, such as `npm run sim --` or `schism`. */
  readonly call: string;
}

export function sessionOf(io: Io, { color }: GlobalOptions): Session {
  const escaped = withoutCommands(io);
  return {
    io: escaped,
    exact: io,
    paint: paintFor(io, color),
    call: callName(io, process.argv[1] ?? ''),
  };
}
