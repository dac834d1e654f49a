/** Reads the value of `--strict`. */
import { RELEASES, type Strict } from '../../reasons/index.ts';
import { UsageError } from '../../support/io/index.ts';
import { didYouMean } from '../../support/suggest/index.ts';

export function parseStrict(given: string | boolean | undefined): Strict | undefined {
  if (typeof given !== 'string') return given;
  const release = RELEASES.find((one) => one === given);
  if (release !== undefined) return release;
  const remedy = didYouMean(given, RELEASES) || '; name one of them, or upgrade Schism';
  throw new UsageError(
    `--strict: this version of Schism knows the releases ${RELEASES.join(', ')}, ` +
      `and not "${given}"${remedy}`,
  );
}
