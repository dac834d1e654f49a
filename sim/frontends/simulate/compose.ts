/** Turns the services of a test's Compose file into the `programs` option of `simulate`. */
import { z } from 'zod';
import { NotSimulatedError } from '../../engine/index.ts';
import type { StandIn } from '../../programs/stand-ins/index.ts';
import { composeConfig } from '../../scenario/index.ts';
import type { ProgramOptions, SimulateOptions } from './options.ts';
import { invalidOptionsError } from './read-options.ts';

/** The options of `simulate` for a test whose programs come from a Compose file. */
export interface ComposeOptions extends Omit<SimulateOptions, 'programs'> {
  /** A Compose file, relative to the test. Its services become the programs. */
  readonly compose: string | ComposeFiles;
  /** Changes to the services of the file, and further programs. */
  readonly programs?: Readonly<Record<string, StandIn | Partial<ProgramOptions>>>;
}

interface ComposeFiles {
  /** One file, or several that are merged in this order. */
  readonly file: string | readonly string[];
  /** The variables for substitution; default `.env` beside the file. */
  readonly env_file?: string;
  /** The profiles to enable. */
  readonly profiles?: readonly string[];
  /** Services to omit. */
  readonly without?: readonly string[];
  /** By service, the Linux executable that runs in place of its image: `{ api: './bin/api' }`. */
  readonly executables?: Readonly<Record<string, string>>;
}

const composeSchema = z.looseObject({
  compose: composeConfig,
  programs: z.record(z.string(), z.unknown()).default({}),
});

/** The summaries printed so far. Each is printed once per process, even if many tests use it. */
const printed = new Set<string>();

/**
 * Returns the options with the Compose services added to `programs`. Options without a valid
 * `compose` are returned unchanged, and `readOptions` validates them.
 */
export async function withServices(
  options: unknown,
  folder: string,
  log: Pick<Console, 'warn'>,
): Promise<unknown> {
  const { data } = composeSchema.safeParse(options);
  if (data === undefined) return options;
  const { ComposeError, fillPrograms } = await import('../../programs/compose/index.ts');
  try {
    const { programs, compose } = fillPrograms(data.compose, data.programs, folder);
    const hasWarnings = compose.leftOut.length + compose.notes.length > 0;
    if (hasWarnings && !printed.has(compose.summary)) log.warn(compose.summary);
    printed.add(compose.summary);
    return { ...data, programs };
  } catch (error) {
    if (!(error instanceof ComposeError)) throw error;
    if (error.isUnsupported) throw new NotSimulatedError(error.message, 'not-supported');
    throw invalidOptionsError(error.problems);
  }
}
