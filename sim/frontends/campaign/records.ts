/**
 * The records that a campaign stores and sends to other machines: manifest, jobs and results. Their
 * field names and values are part of the journal format.
 */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import type { StopCode } from '../../engine/index.ts';
import type { Reason } from '../../reasons/index.ts';
import type { RareNeed } from '../../report/index.ts';
import type { Scenario } from '../../scenario/index.ts';
import { strictValue } from '../../scenario/index.ts';
import { storySchema } from '../../trace/index.ts';

const scenarioParts = z.object({
  faults: z.array(z.object({})),
  schedule: z.array(z.unknown()),
  network_assumptions: z.object({}),
  cluster_config: z.object({}),
});

const whole = z.int().min(0);
const text = z.string();
const stopCode = z.custom<StopCode>((code) => typeof code === 'string');

/** What a check has added to a scenario, because the simulator had changed a result. */
const settings = z.object({
  hostDetails: z.literal(true).exactOptional(),
});

const target = z.object({
  /** Relative to the folder in which the campaign runs. */
  file: text,
  name: text,
  /** The fingerprint of the scenario and of the code that it uses. */
  code: text,
  expectsViolation: z.boolean(),
  /** The batch size. It is measured in events so that it is the same on every machine. */
  batchEvents: whole,
  /** The events of a run, as estimated before any is measured. Older campaigns lack it. */
  runEvents: whole.exactOptional(),
  /** The strategies that get runs. */
  arms: z.array(z.object({ name: text })),
  probes: z.array(z.object({ id: text, title: text })),
  /** A description of the limits of a run. */
  bounds: text,
  /** The parsed scenario, because its file may be gone at report time. Older campaigns lack it. */
  scenario: z.custom<Scenario>((value) => scenarioParts.safeParse(value).success).optional(),
});

export const manifestSchema = z.object({
  type: z.literal('campaign'),
  format: z.literal(1),
  id: text.regex(/^[\w-]+$/),
  started: text,
  commit: z.object({ hash: text, isClean: z.boolean() }).nullable(),
  /** The fingerprint of Schism itself. */
  engine: text,
  seed: text,
  /** The text of `--faults`, which replaces the fault models of the scenarios. */
  faults: text.exactOptional(),
  /** The text of `--bounds`. It applies to the scenarios with protocols. */
  bounds: text.exactOptional(),
  /** The text of `--machine`. It applies to the scenarios with programs. */
  machine: text.exactOptional(),
  /** Each of these two applies to the scenarios that have its invariant or server. */
  skip: z.array(text).exactOptional(),
  bin: z.array(text).exactOptional(),
  strategy: text.exactOptional(),
  strict: strictValue.exactOptional(),
  requireAllRuns: z.boolean().exactOptional(),
  /** The folder of kept failures, with a subfolder for each scenario. */
  regressions: text.exactOptional(),
  shard: z.object({ index: whole, count: whole }).nullable(),
  /** The run limit for all scenarios together, or null. */
  runs: whole.nullable(),
  timeMs: z.number().nullable(),
  roundBatches: whole,
  targets: z.array(target),
  /** With a `code`, the scenario was stopped while it opened: the campaign cannot pass. */
  skipped: z.array(z.object({ file: text, why: text, code: stopCode.exactOptional() })),
  /** Null unless this campaign is the result of a merge. */
  merged: z.object({ ids: z.array(text), missingShards: z.array(text) }).nullable(),
});

/** The first run of a batch that had the warning with this id. */
const warned = z.object({ id: text, run: whole });

export const jobSchema = z.object({
  file: text,
  /** The name of its strategy, or `portfolio`. */
  arm: text,
  seed: text,
  runs: whole,
  /** Selects the end states to report: see `StateSample`. */
  level: whole,
  settings: settings.exactOptional(),
  /** If present, the job shrinks this run of the batch. Otherwise it runs the batch. */
  shrink: z.object({ run: whole, kind: text }).optional(),
  /** If present, the job records this run of the batch up to its warning. */
  warning: warned.optional(),
  /** The `Date.now()` at which a shrink ends with its best run so far. It is never stored. */
  until: z.number().optional(),
});

/** Journals up to version 0.5.0 lack both, and have the legacy kind as their `kind`. */
const identity = {
  key: text.exactOptional(),
  formerKey: text.exactOptional(),
  aliases: z.array(z.object({ key: text })).exactOptional(),
  lacksHandler: z.literal(true).exactOptional(),
  legacyKind: text.exactOptional(),
};

/** The runs of a batch that fail in the same way. */
const failure = z.object({
  /** The identity: `raft/leader-completeness (missing)`. */
  kind: text,
  ...identity,
  invariant: text,
  isExpected: z.boolean(),
  count: whole,
  /** The first of these runs. `message` is its violation. */
  run: whole,
  message: text,
});

const played = z.object({
  type: z.literal('played'),
  events: whole,
  /** The runs of each strategy. In older campaigns, the job's strategy has had them all. */
  strategies: z.record(text, whole).exactOptional(),
  states: z.array(whole),
  probes: z.record(text, whole),
  tally: z.record(text, z.number()).optional(),
  failures: z.array(failure),
  warnings: z.array(warned).exactOptional(),
  /** If present, the batch was repeated with these in place of the job's. */
  settings: settings.exactOptional(),
  cpuMs: z.number(),
});

/** Everything needed to write a finding's files, because the code may have changed by then. */
const kept = z.object({
  text,
  hasSchedule: z.boolean(),
  /** In base64. */
  trace: text,
  /** The story and the causes, as text. */
  story: text,
  writeUp: z.object({ markdown: text, log: text }).nullable().exactOptional(),
  tale: storySchema.exactOptional(),
});

const shrunk = z.object({
  type: z.literal('shrunk'),
  invariant: text,
  isExpected: z.boolean(),
  message: text,
  /** It differs from the job's if the run went past an early warning. Earlier journals lack it. */
  kind: text.exactOptional(),
  ...identity,
  firstWrongStep: z.object({ invariant: text, event: z.int(), message: text }).exactOptional(),
  shape: text,
  before: whole,
  events: whole,
  isMinimal: z.boolean(),
  /** Absent in journals of earlier versions. */
  needs: z
    .array(z.custom<RareNeed>((need) => typeof need === 'object'))
    .readonly()
    .optional(),
  /** Null if the shrunk run could not be recorded. */
  kept: kept.nullable(),
});

const lost = z.object({
  type: z.literal('lost'),
  why: text,
  isOurs: z.boolean(),
  /** The simulator has broken one of its invariants, which puts the findings in doubt too. */
  isSimulatorBug: z.literal(true).optional(),
  /** The code of the reason, if a run reached something that Schism cannot simulate. */
  code: stopCode.optional(),
});

export const outcomeSchema = z.discriminatedUnion('type', [played, shrunk, lost]);

const reasonParts = z.object({ code: text, message: text, data: z.object({}) });
const reason = z.custom<Reason>((value) => reasonParts.safeParse(value).success);

/** The answers of a scenario's regression files. */
const regressions = z.object({
  type: z.literal('regressions'),
  atMs: whole,
  file: text,
  /** The invariants that the files still violate. */
  failing: z.array(text),
  reasons: z.array(reason),
  warnings: z.array(reason),
});

const ending = z.enum(['done', 'time', 'interrupted']);

/** `atMs` is the campaign's total running time so far, including the time before any resume. */
export const entrySchema = z.discriminatedUnion('type', [
  manifestSchema,
  regressions,
  z.object({ type: z.literal('result'), atMs: whole, job: jobSchema, outcome: outcomeSchema }),
  z.object({ type: z.literal('retired'), atMs: whole, file: text }),
  // The damaged lines before this entry have been handled: their jobs are queued again.
  z.object({ type: z.literal('mended'), atMs: whole }),
  z.object({ type: z.literal('end'), atMs: whole, why: ending }),
]);

export type Target = z.infer<typeof target>;
export type Manifest = z.infer<typeof manifestSchema>;
export type Job = z.infer<typeof jobSchema>;
export type Failure = z.infer<typeof failure>;
export type BatchResult = z.infer<typeof played>;
export type Kept = z.infer<typeof kept>;
export type Shrunk = z.infer<typeof shrunk>;
export type Lost = z.infer<typeof lost>;
export type JobResult = z.infer<typeof outcomeSchema>;
export type TriedRegressions = z.infer<typeof regressions>;
export type Ending = z.infer<typeof ending>;
export type Entry = z.infer<typeof entrySchema>;

/** The campaign cannot continue, for a reason that the user can fix. */
export class CampaignError extends Error {}

/** Equal jobs have equal ids. BullMQ rejects ids that are numbers or contain a colon. */
export function idOf({ file, arm, seed, runs, shrink, warning }: Job): string {
  return `job-${digest(JSON.stringify([file, arm, seed, runs, warning?.id ?? shrink?.run]))}`;
}

/** The job whose runs are those of this result. */
export function asPlayed(batch: Job, { settings: used }: BatchResult): Job {
  return used === undefined ? batch : { ...batch, settings: used };
}

export function shrinkJob(batch: Job, { run, kind }: Failure): Job {
  return { ...batch, shrink: { run, kind } };
}

/** 16 hexadecimal digits. */
export function digest(content: string): string {
  return createHash('sha256').update(content).digest('hex').slice(0, 16);
}

/** Returns null unless the text is JSON that matches the schema. */
export function parsed<Value>(schema: z.ZodType<Value>, json: string): Value | null {
  try {
    return schema.parse(JSON.parse(json));
  } catch {
    return null;
  }
}
