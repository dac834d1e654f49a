/** What a campaign writes down and sends to other machines: its manifest, jobs and outcomes. */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import type { Scenario } from '../scenario/index.ts';

const scenarioParts = z.object({
  faults: z.array(z.object({})),
  schedule: z.array(z.unknown()),
  network_assumptions: z.object({}),
  cluster_config: z.object({}),
});

const whole = z.int().min(0);
const text = z.string();

const target = z.object({
  /** Seen from the folder in which the campaign runs. */
  file: text,
  name: text,
  /** The fingerprint of the scenario and of the code that it names. */
  code: text,
  expectsViolation: z.boolean(),
  /** The size of a batch. In events, not in seconds: it has to be the same on every machine. */
  batchEvents: whole,
  /** `runEvents` is a guess, until runs have been counted. */
  arms: z.array(z.object({ name: text, weight: whole, runEvents: whole })),
  probes: z.array(z.object({ id: text, title: text })),
  /** How far a run goes, in words. */
  bounds: text,
  /** As it was read, for the verdict: its file may be gone by then. Older campaigns have none. */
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
  shard: z.object({ index: whole, count: whole }).nullable(),
  /** Of all scenarios together; null: no limit. */
  runs: whole.nullable(),
  timeMs: z.number().nullable(),
  roundBatches: whole,
  targets: z.array(target),
  skipped: z.array(z.object({ file: text, why: text })),
  /** Null unless other campaigns were joined to this one. */
  merged: z.object({ ids: z.array(text), missingShards: z.array(text) }).nullable(),
});

export const jobSchema = z.object({
  file: text,
  arm: text,
  seed: text,
  runs: whole,
  /** Which end states are to be told: see `StateSample`. */
  level: whole,
  /** With it, the job is to shrink this run of the batch; without, to play the batch. */
  shrink: z.object({ run: whole, kind: text }).optional(),
});

/** The runs of a batch that fail alike. */
const failure = z.object({
  /** The invariant, and the word of its witness: `raft/leader-completeness (missing)`. */
  kind: text,
  invariant: text,
  isExpected: z.boolean(),
  count: whole,
  /** The first of them, and what it said. */
  run: whole,
  message: text,
});

const played = z.object({
  type: z.literal('played'),
  events: whole,
  states: z.array(whole),
  probes: z.record(text, whole),
  tally: z.record(text, z.number()).optional(),
  failures: z.array(failure),
  cpuMs: z.number(),
});

const moment = z.object({ at: z.number(), text, details: z.array(text).readonly() });

/** All that the files of a finding are made from, for its code may be gone by then. */
const kept = z.object({
  text,
  hasSchedule: z.boolean(),
  /** In base64. */
  trace: text,
  /** The tale and the causes, as text. */
  story: text,
  tale: z
    .object({
      moments: z.array(moment).readonly(),
      ending: moment,
      nodeIds: z.array(text).readonly(),
      head: whole.exactOptional(),
    })
    .exactOptional(),
});

const shrunk = z.object({
  type: z.literal('shrunk'),
  invariant: text,
  isExpected: z.boolean(),
  message: text,
  shape: text,
  before: whole,
  events: whole,
  isMinimal: z.boolean(),
  /** Null when no scenario leads there. */
  kept: kept.nullable(),
});

const lost = z.object({ type: z.literal('lost'), why: text, isOurs: z.boolean() });

export const outcomeSchema = z.discriminatedUnion('type', [played, shrunk, lost]);

const ending = z.enum(['done', 'time', 'interrupted']);

/** `atMs`: for how long the campaign had run by then, over all of its sittings. */
export const entrySchema = z.discriminatedUnion('type', [
  manifestSchema,
  z.object({ type: z.literal('result'), atMs: whole, job: jobSchema, outcome: outcomeSchema }),
  z.object({ type: z.literal('retired'), atMs: whole, file: text }),
  // The work of damaged lines above this one is open again.
  z.object({ type: z.literal('mended'), atMs: whole }),
  z.object({ type: z.literal('end'), atMs: whole, why: ending }),
]);

export type Target = z.infer<typeof target>;
export type Manifest = z.infer<typeof manifestSchema>;
export type Job = z.infer<typeof jobSchema>;
export type Failure = z.infer<typeof failure>;
export type Played = z.infer<typeof played>;
export type Shrunk = z.infer<typeof shrunk>;
export type Lost = z.infer<typeof lost>;
export type JobResult = z.infer<typeof outcomeSchema>;
export type Ending = z.infer<typeof ending>;
export type Entry = z.infer<typeof entrySchema>;

/** The campaign cannot go on, for a reason that its user can mend. */
export class CampaignError extends Error {}

/** Equal jobs have equal ids. BullMQ takes none that has a colon or is a number. */
export function idOf({ file, arm, seed, runs, shrink }: Job): string {
  return `job-${digest(JSON.stringify([file, arm, seed, runs, shrink?.run]))}`;
}

export function shrinkJob(batch: Job, { run, kind }: Failure): Job {
  return { ...batch, shrink: { run, kind } };
}

/** 16 hexadecimal digits. */
export function digest(content: string): string {
  return createHash('sha256').update(content).digest('hex').slice(0, 16);
}

/** Null when the text is no JSON of this shape. */
export function parsed<Value>(schema: z.ZodType<Value>, json: string): Value | null {
  try {
    return schema.parse(JSON.parse(json));
  } catch {
    return null;
  }
}
