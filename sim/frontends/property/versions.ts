/**
 * What differs between versions of fast-check. Each ignores an option that it does not know:
 * `reporter` from version 5 on, and `plugins` before 4.10. A strict property would then pass
 * without any check of its evidence.
 */
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import * as fc from 'fast-check';
import { described } from '../../reasons/index.ts';
import { InconclusiveError, warnOnce, type Source } from './evidence.ts';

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

const WITHOUT_PLUGINS = /^(?:3\.|4\.\d\.)/;

const USE_PLUGIN =
  'fast-check 5 ignores `reporter`, so nothing checks what this property has tested; ' +
  "import { plugin } from 'schism/property', and write\n" +
  '  await fc.assert(property, { plugins: [plugin()] });';
const USE_REPORTER =
  'fast-check ignores `plugins` before 4.10, so nothing checks what this property has tested; ' +
  "upgrade fast-check, or replace `plugin` by `reporter` of 'schism/property':\n" +
  '  await fc.assert(property, { reporter });';

/** An ignored option never reaches its property, so this is known only for the whole process. */
const made = { hasStrictReporter: false, hasStrictPlugin: false, isPluginIgnored: false };

export function noteReporter(needsEvidence: boolean): void {
  made.hasStrictReporter ||= needsEvidence;
}

export function notePlugin(needsEvidence: boolean): void {
  made.hasStrictPlugin ||= needsEvidence;
  const version = versionSeenFrom(resolve('package.json')) ?? versionSeenFrom(import.meta.url);
  made.isPluginIgnored = WITHOUT_PLUGINS.test(version ?? '');
}

/** For a value that no plugin has seen: warns or, if the property is strict, throws. */
export function reportIgnoredOption({ subject, requireAllRuns }: Source, random: fc.Random): void {
  // The version that removed `reporter` also removed this method.
  const isVersion5 = !Reflect.has(random, 'nextBoolean');
  if (!isVersion5 && !made.isPluginIgnored) return;
  const gap = described('plugin-missing', isVersion5 ? USE_PLUGIN : USE_REPORTER, {});
  const hasStrictOption = isVersion5 ? made.hasStrictReporter : made.hasStrictPlugin;
  if (subject.scenario.strict || requireAllRuns || hasStrictOption) {
    throw new InconclusiveError([gap]);
  }
  warnOnce(subject, gap);
}

function versionSeenFrom(file: string): string | null {
  const load = createRequire(file);
  try {
    return (load('fast-check/package.json') as { version: string }).version;
  } catch (error) {
    // Early releases of version 3 do not export their manifest.
    const isHidden = (error as { code?: string }).code === 'ERR_PACKAGE_PATH_NOT_EXPORTED';
    return isHidden ? (load('fast-check') as typeof fc)['__version'] : null;
  }
}
