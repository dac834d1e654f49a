/**
 * The text of a regression file. It holds changes to the scenario of its test, and can name
 * neither code nor environment: those are always the test's current ones.
 */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { isMapping } from '../../engine/index.ts';
import { referrerToTest, valuesOfTest } from '../../load/registry/index.ts';
import { draftOf, type Subject } from '../../load/run/index.ts';
import { migrated, migratedChanges, readSource, writeYaml } from '../../scenario/index.ts';
import type { Edit } from '../../scenario/index.ts';
import { maskedValue, maskSecrets, resolveSecrets } from '../../support/io/index.ts';
import { secretReferrer, UsageError } from '../../support/io/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { newerRelease } from '../../support/values/index.ts';
import { asEdits, changesBetween, isChangeable, OF_RUN, valueAt } from './changes.ts';
import { publicNames, type Regression } from './known.ts';
import { replacedInChanges } from './secrets.ts';
import { statedFault, statedFor } from './stated.ts';

const FORMAT = 1;
const CONFLICT_MARKER = /^(?:<{7}|={7}|>{7})(?:\s|$)/m;

const position = z.int().min(0).max(1e9);
const values = z.record(z.string(), z.unknown()).transform(migratedChanges);
/** Unknown keys are skipped, except in `changes`, which has all that decides the run. */
const schema = z.object({
  format: z.literal(FORMAT),
  /** The version of Schism that wrote the file. */
  release: z.string().optional(),
  invariant: z.string(),
  key: z.string().optional(),
  kind: z.string().optional(),
  message: z.string(),
  seed: z.string().min(1).max(200),
  /** Null removes a key. */
  changes: values.superRefine((changes, context) => {
    for (const [key, value] of Object.entries(changes)) {
      if (!isChangeable(key, value)) context.addIssue(`a file cannot set ${key}`);
    }
  }),
  course: z.object({ events: position, hashes: z.string() }).optional(),
  search: z.object({ runs: z.int().min(0), strategy: z.string().optional() }).optional(),
  /** The values that the test had in their place. */
  replaced: values.default({}),
  /** The faults of the test that those of the run come from. */
  stated: z.array(statedFault).default([]),
  anchors: z
    .array(
      z.object({
        fault: position,
        event: z.string(),
        nth: position,
        offsetUs: z.int().min(-1e11).max(1e11),
      }),
    )
    .default([]),
});

type RegressionFile = z.output<typeof schema>;

export function regressionText(known: Regression, message: string, test: Subject): string {
  const { subject, invariant, kind, seed, course, search, anchors = [] } = known;
  const toTest = referrerToTest(draftOf(test));
  const toOthers = secretReferrer(publicNames(test, invariant));
  const refer = (text: string): string => toOthers(toTest(text));
  const changes = changesBetween(test, subject);
  const replaced = Object.keys(changes)
    .filter((key) => !OF_RUN.includes(key) && valueAt(test, key) !== undefined)
    .map((key) => [key, valueAt(test, key)] as const);
  const stated = statedFor(subject, test);
  const data = {
    format: FORMAT,
    release: packageVersion(),
    invariant,
    key: known.key,
    kind,
    // Only people read the message.
    message: maskSecrets(message).split('\n')[0],
    changes: replacedInChanges(changes, refer),
    ...(replaced.length > 0 && {
      replaced: replacedInChanges(Object.fromEntries(replaced), refer),
    }),
    ...(search && { search: { runs: search.runs, strategy: search.strategy } }),
    ...(course && { course }),
    ...(stated.length > 0 && { stated }),
    ...(anchors.length > 0 && { anchors }),
    // A required key comes last, so that a file that is cut short is invalid.
    seed,
  };
  return `# A failure that Schism tries first. Commit this file.\n${writeYaml(data)}`;
}

/** Throws a `UsageError` that says what is wrong with the text. */
export function parseRegression(text: string): RegressionFile {
  if (CONFLICT_MARKER.test(text)) throw new UsageError('it has an unresolved merge conflict');
  const { data } = readSource(text, '');
  if (!isMapping(data)) throw new UsageError('it is damaged: expected a YAML mapping');
  const { format, release } = data;
  const newer = newerRelease(release, packageVersion());
  if (typeof format === 'number' && format !== FORMAT)
    throw new UsageError(
      newer ?? `it has format ${format}, and this Schism reads format ${FORMAT}`,
    );
  const read = schema.safeParse(data);
  if (read.success) return read.data;
  const problems = read.error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`);
  throw new UsageError(`${newer ?? 'it is damaged'}: ${problems.join('; ')}`);
}

/** Throws a `UsageError` if the file refers to a variable that is not set. */
export function editsOf({ changes, replaced }: RegressionFile, test: Subject): Edit[] {
  const valueOf = valuesOfTest(draftOf(test));
  const resolve = (text: string): string => resolveSecrets(text, valueOf);
  const applies = (key: string): boolean => {
    if (OF_RUN.includes(key)) return true;
    const before = maskedValue(replaced[key] ?? null, resolve);
    const now = migrated(draftOf(test)).at(...key.split('.')) ?? null;
    // Files of 0.5.0 have masks in place of references.
    return isDeepStrictEqual(now, before) || isDeepStrictEqual(maskedValue(now), before);
  };
  const applying = Object.entries(changes).filter(([key]) => applies(key));
  return asEdits(maskedValue(Object.fromEntries(applying), resolve));
}
