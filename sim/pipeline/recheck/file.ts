/**
 * The text of a regression file. It holds changes to the scenario of its test, and can name
 * neither code nor environment: those are always the test's current ones.
 */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { draftOf, type Subject } from '../../load/run/index.ts';
import { isMapping, readSource, writeYaml, type Edit } from '../../scenario/index.ts';
import { maskedValue, UsageError } from '../../support/io/index.ts';
import type { Regression } from './known.ts';
import { statedFault, statedFor } from './stated.ts';

const FORMAT = 1;
const CONFLICT_MARKER = /^(?:<{7}|={7}|>{7})(?:\s|$)/m;

/** These describe the run. */
const OF_RUN = `duration faults random_faults schedule after_schedule calls slow_nodes
  kept_requests maelstrom.operations workload.requests`.split(/\s+/);
/** These and the sections describe the test, whose later changes have priority. */
const OF_TEST = `machine load invariants consistency_requirement beyond_tolerance
  maelstrom.node_count maelstrom.concurrency`.split(/\s+/);
const SECTIONS = 'cluster_config network_assumptions workload disk options initial'.split(' ');

const OF_CODE = ['workload.adapter', 'workload.env', 'workload.args'];

function isChangeable(key: string): boolean {
  if ([...OF_RUN, ...OF_TEST].includes(key)) return true;
  return SECTIONS.includes(key.replace(/\.[a-z][\w-]*$/i, '')) && !OF_CODE.includes(key);
}

const position = z.int().min(0).max(1e9);
const schema = z.strictObject({
  format: z.literal(FORMAT),
  invariant: z.string(),
  kind: z.string().optional(),
  message: z.string(),
  seed: z.string().min(1).max(200),
  /** Null removes a key. */
  changes: z
    .record(z.string().refine(isChangeable), z.unknown())
    .refine(({ workload }) => !isMapping(workload) || !('adapter' in workload)),
  /** The values that the test had in their place. */
  replaced: z.record(z.string(), z.unknown()).default({}),
  /** The faults of the test that those of the run come from. */
  stated: z.array(statedFault).default([]),
  anchors: z
    .array(
      z.strictObject({
        fault: position,
        event: z.string(),
        nth: position,
        offsetUs: z.int().min(-1e11).max(1e11),
      }),
    )
    .default([]),
});

type RegressionFile = z.output<typeof schema>;

const valueAt = (subject: Subject, key: string) => draftOf(subject).at(...key.split('.'));

export function regressionText(known: Regression, message: string, test: Subject): string {
  const { subject, invariant, kind, seed, anchors = [] } = known;
  const fields = SECTIONS.flatMap((section) => {
    const [before = {}, after] = [test, subject].map((one) => valueAt(one, section));
    if (!isMapping(before) || !isMapping(after)) return section;
    return Object.keys({ ...before, ...after }).map((key) => `${section}.${key}`);
  });
  const keys = [...fields, ...OF_TEST, ...OF_RUN].filter(
    (key) => !isDeepStrictEqual(valueAt(test, key), valueAt(subject, key)) || isOfRun(key, subject),
  );
  const replaced = keys
    .filter((key) => !OF_RUN.includes(key) && valueAt(test, key) !== undefined)
    .map((key) => [key, valueAt(test, key)] as const);
  const changes = Object.fromEntries(keys.map((key) => [key, valueAt(subject, key) ?? null]));
  const stated = statedFor(subject, test);
  const data = {
    format: FORMAT,
    invariant,
    kind,
    message: message.split('\n')[0],
    changes,
    ...(replaced.length > 0 && { replaced: Object.fromEntries(replaced) }),
    ...(stated.length > 0 && { stated }),
    ...(anchors.length > 0 && { anchors }),
    // A required key comes last, so that a file that is cut short is invalid.
    seed,
  };
  return `# A failure that Schism tries first. Commit this file.\n${writeYaml(maskedValue(data))}`;
}

const isOfRun = (key: string, subject: Subject) =>
  OF_RUN.includes(key) && valueAt(subject, key) !== undefined;

/** Throws a `UsageError` that says what is wrong with the text. */
export function parseRegression(text: string): RegressionFile {
  if (CONFLICT_MARKER.test(text)) throw new UsageError('it has an unresolved merge conflict');
  const { data } = readSource(text, '');
  if (!isMapping(data)) throw new UsageError('it is damaged: expected a YAML mapping');
  const { format } = data;
  if (typeof format === 'number' && format !== FORMAT)
    throw new UsageError(`it has format ${format}, and this Schism reads format ${FORMAT}`);
  const read = schema.safeParse(data);
  if (read.success) return read.data;
  const problems = read.error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`);
  throw new UsageError(`it is damaged: ${problems.join('; ')}`);
}

export function editsOf({ changes, replaced }: RegressionFile, test: Subject): Edit[] {
  const applies = (key: string) =>
    OF_RUN.includes(key) || isDeepStrictEqual(maskedValue(valueAt(test, key)), replaced[key]);
  return Object.entries({ ...changes, lesson: null, expect: null })
    .filter(([key]) => !isChangeable(key) || applies(key))
    .map(([key, value]) => ({ path: key.split('.'), value: value ?? undefined }));
}
