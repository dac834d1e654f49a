/** `vary`: environment variables whose values the run's seed chooses. */
import { finish, mix, mixString } from '../../../engine/index.ts';
import type { ProgramConfig } from '../../../scenario/index.ts';
import { startSeedOf } from './shared-start.ts';

export type Choices = NonNullable<ProgramConfig['vary']>;

/** Those that `env` leaves open. */
export function choicesOf({ vary = {}, env }: ProgramConfig): { vary?: Choices } {
  const open = Object.entries(vary).filter(([name]) => !Object.hasOwn(env, name));
  return open.length === 0 ? {} : { vary: Object.fromEntries(open) };
}

/** Other values need another start-up, so a few neighbouring runs get the same. */
export function drawn(choices: Choices, runSeed: string): Record<string, string> {
  const group = mix(1, startSeedOf(runSeed, false));
  return Object.fromEntries(
    Object.entries(choices).map(([name, values]) => [
      name,
      values[(finish(mixString(group, name)) >>> 0) % values.length] as string,
    ]),
  );
}
