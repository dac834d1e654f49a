/** What every command is given: the outside world, and what the global options say. */
import { withoutCommands } from './annotations.ts';
import { callName } from './call.ts';
import type { Io } from './io.ts';
import type { Paint } from '../../io/index.ts';
import { paintFor } from './paint.ts';

/** The options that every command has. */
export interface GlobalOptions {
  readonly color?: boolean;
  readonly debug?: boolean;
}

/** The option of commands that run code which a trace or a queue names. */
export const allowOutsideOption = [
  '--allow-outside',
  'run files outside this project, too',
] as const;

export interface TrustOptions extends GlobalOptions {
  readonly allowOutside?: boolean;
}

export interface Session {
  readonly io: Io;
  /** The same without regard to who reads it: for files in a format, and for GitHub itself. */
  readonly exact: Io;
  readonly paint: Paint;
  /** `npm run sim --` or `schism`: what commands to copy begin with. */
  readonly call: string;
}

export function sessionOf(io: Io, { color }: GlobalOptions): Session {
  const tame = withoutCommands(io);
  return {
    io: tame,
    exact: io,
    paint: paintFor(io, color),
    call: callName(io, process.argv[1] ?? ''),
  };
}
