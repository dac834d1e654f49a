/** What differs between versions of fast-check. */
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as fc from 'fast-check';

/** What `shrink` returns. Its name and type differ between the versions. */
export type Shrinks<T> = ReturnType<fc.Arbitrary<T>['shrink']>;

// Our arbitraries extend those of our own copy, which lack these two methods of version 3.
Object.assign(fc.Arbitrary.prototype, {
  noBias(this: fc.Arbitrary<unknown>) {
    return fc.noBias(this);
  },
  noShrink(this: fc.Arbitrary<unknown>) {
    return fc.noShrink(this);
  },
});

/**
 * @public For the entry files: the names by which a test may load its fast-check. If Schism is
 * linked into the project, the plain name leads from Schism to another copy.
 */
export function namesOfFastCheck(how: 'import' | 'require'): string[] {
  const load = createRequire(resolve('package.json'));
  try {
    const main = load.resolve('fast-check');
    if (how === 'require') return ['fast-check', main];
    const manifest = load.resolve('fast-check/package.json');
    const { module } = load(manifest) as { readonly module?: string };
    return ['fast-check', pathToFileURL(module ? join(dirname(manifest), module) : main).href];
  } catch {
    return ['fast-check'];
  }
}
