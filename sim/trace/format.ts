/** The schemas and types of the values in a trace file. */
import { z } from 'zod';
import { finish, hex32, kindNames, mixString } from '../engine/index.ts';

/**
 * Increases when a stored file would need another reader. Readers skip keys that they do not know,
 * so an older release may diverge on a trace that has a newer input of the run.
 */
export const formatVersion = 2;

/** The events in a frame. A snapshot of all nodes may follow each full frame. */
export const snapshotEvery = 500;

const count = z.int().min(0);
const index = z.int().min(-1);
const hash32 = z.uint32();
const hash64 = z.string().regex(/^[0-9a-f]{16}$/, 'expected 16 hexadecimal digits');
/** Any MessagePack value. The scanner has already checked that it is plain and not too deep. */
const plain = z.unknown();
/** A state may hold numbers that `z.number()` refuses. */
const anyNumber = z.union([z.number(), z.nan(), z.literal([Infinity, -Infinity])]);

/** A scenario as it was when the run was made. */
const scenarioSchema = z.object({
  /** The file name without folders, so that a trace reveals nothing about the machine. */
  file: z.string(),
  text: z.string(),
  /** `textHash(text)`. */
  hash: hash64,
});

export const headerSchema = z.object({
  format: z.literal(formatVersion),
  /** The version of the simulator that made the run. */
  engine: z.string(),
  scenario: scenarioSchema,
  seed: z.string(),
  protocol: z.string(),
  mutants: z.array(z.string()),
  strategy: z.string(),
  order: z.enum(['timed', 'untimed']),
  /** Actors are numbered consecutively: the nodes from 0, then the clients. */
  nodes: z.array(z.string()).min(1),
  clients: z.array(z.string()),
  /** False: the events have no `changes`, and the only snapshot is that of the beginning. */
  states: z.literal(false).optional(),
  /** The nodes are classes, whose states are only what they observe. Traces up to 0.7.0 lack it. */
  hasOpaqueState: z.literal(true).optional(),
  /** Its late events are marked. Traces up to version 0.11.0 lack it. */
  marksLate: z.literal(true).optional(),
  /**
   * The run was recorded as a search has played it, so its scenario alone gives another run. No
   * progress is required before the event that has `endsFaults`.
   */
  asPlayed: z.literal(true).optional(),
});

/** A node at one moment; `state` is null while it is down. */
const nodeSchema = z.object({
  status: z.enum(['up', 'paused', 'down']),
  incarnation: index,
  state: plain,
});

export const snapshotSchema = z.object({
  /** The last event that it includes; -1: the beginning of the run. */
  index,
  nodes: z.array(nodeSchema),
  /** In a trace without states: the fields that the file stores only in the first node's state. */
  shared: z.array(z.string()).optional(),
});

const sendSchema = z.object({
  from: index,
  to: count,
  /** The type of the message or command, or the status of a response (`ok` or a code). */
  type: z.string(),
  content: hash32,
  /** The rule that dropped it. */
  dropped: z.string().optional(),
});

const logSchema = z.object({
  /** -1: the network. */
  node: index,
  event: z.object({
    level: z.enum(['INFO', 'WARN']).optional(),
    event: z.string(),
    term: z.number().optional(),
    context: z.record(z.string(), plain).optional(),
  }),
});

/** A draw that a strategy overrode: `[key, value]`. */
const drawSchema = z.tuple([z.int(), count]);

export const startSchema = z.object({
  sends: z.array(sendSchema).optional(),
  logs: z.array(logSchema).optional(),
  draws: z.array(drawSchema).optional(),
});

/** A patch in immer's format, on one node's `{ status, incarnation, state }`. */
const patchSchema = z.object({
  op: z.enum(['add', 'remove', 'replace']),
  path: z.array(z.union([z.string(), count])).min(1),
  value: plain.optional(),
  /** The previous value, unless it was an array or an object. */
  before: z.union([z.string(), anyNumber, z.boolean(), z.null()]).optional(),
});

const changeSchema = z.object({
  node: count,
  patches: z.array(patchSchema),
});

const completionSchema = z.union([
  z.object({ type: z.literal('ok'), value: plain }),
  z.object({ type: z.enum(['fail', 'info']), error: z.string() }),
]);

const violationSchema = z.object({
  invariant: z.string(),
  message: z.string(),
  event: index,
  at: count,
  node: z.string().nullable(),
  facts: z.array(
    z.object({
      text: z.string(),
      node: z.string().optional(),
      event: z.int().optional(),
    }),
  ),
  witness: plain.optional(),
  key: z.string().optional(),
  formerKey: z.string().optional(),
  aliases: z.array(z.object({ key: z.string() })).optional(),
  lacksHandler: z.literal(true).optional(),
  operations: z
    .array(
      z.object({
        client: z.string(),
        text: z.string(),
        outcome: z.enum(['ok', 'fail', 'info']),
        invokedAt: z.number(),
        completedAt: z.number().nullable(),
        invokeEvent: z.int().optional(),
        completeEvent: z.int().optional(),
        isInConflict: z.boolean(),
      }),
    )
    .optional(),
  isKnown: z.literal(true).optional(),
});

/** One event. Fields without content are left out. */
export const eventSchema = z.object({
  index: count,
  /** Microseconds of virtual time. */
  at: count,
  kind: z.enum(kindNames),
  /** The actor at which it happens, or -1 for the world. */
  actor: index,
  from: count.optional(),
  /** Receiver, sender and type: `n2<-n1 AppendEntries`. */
  stem: z.string(),
  /** `stem` and `words` are the label. */
  words: z.string().optional(),
  /** `stem#content` is the identity. */
  content: hash32.optional(),
  /** How many older pending events had the same identity. */
  nth: z.int().min(1).optional(),
  /** Time had passed without an event, so it happened at `at` although it was due earlier. */
  late: z.literal(true).optional(),
  /** From this event on, the search added no further faults; see `asPlayed`. */
  endsFaults: z.literal(true).optional(),
  /** The event that created it. */
  cause: count.optional(),
  /** The previous event at the same actor. */
  previous: count.optional(),
  payload: plain.optional(),
  /** It arrived at a node that was down. */
  lost: z.literal(true).optional(),
  /** What a fault did, with placeholders such as {leader} resolved. */
  fault: z.looseObject({ kind: z.string() }).optional(),
  /** The hash of the real `fault`, if that has a reference in place of a secret. */
  faultHash: hash32.optional(),
  sends: z.array(sendSchema).optional(),
  changes: z.array(changeSchema).optional(),
  logs: z.array(logSchema).optional(),
  /** The operation that a client began. */
  invoked: z.object({ sequence: count, command: z.looseObject({ type: z.string() }) }).optional(),
  outcomes: z
    .array(z.object({ client: count, sequence: count, completion: completionSchema }))
    .optional(),
  draws: z.array(drawSchema).optional(),
  violation: violationSchema.optional(),
});

const verdictSchema = z.object({
  id: z.string(),
  outcome: z.enum(['holds', 'violated', 'unknown']),
});

const storyLineSchema = z.object({
  /** Microseconds of virtual time. */
  at: z.number(),
  /** The index of the event that it describes; -1 is the start. */
  event: z.number().exactOptional(),
  /** All the events that it stands for, in order. Traces up to version 0.7.0 lack them. */
  events: z.array(z.number()).readonly().exactOptional(),
  /** It tells a fact in conflict, or the first wrong step on the way to the violation. */
  mark: z.enum(['fact', 'wrong-step']).exactOptional(),
  /** It repeats the violation's sentence or other lines, so a short report leaves it out. */
  isRecap: z.literal(true).exactOptional(),
  text: z.string(),
  details: z.array(z.string()).readonly(),
  /** For an SQL statement: the line of user code that issued it, such as `worker.ts:12`. */
  place: z.string().exactOptional(),
  /** For an SQL statement: the event, connection and number under which the server logged it. */
  statement: z.string().exactOptional(),
});

export const storySchema = z.object({
  moments: z.array(storyLineSchema).readonly(),
  /** The final state. */
  ending: storyLineSchema,
  /** Names that are not capitalized at the start of a line. */
  nodeIds: z.array(z.string()).readonly(),
  /** Sentences on the harsh behaviours of the machine that the failure needs. */
  needs: z.array(z.string()).readonly().exactOptional(),
});

const savedBySchema = z.object({
  /** What takes `seed`, such as `run`, `search` or `property`. */
  command: z.string().optional(),
  seed: z.string().optional(),
  /** Hashes of the path of the test's file, and of all that identifies the test. */
  file: z.string().optional(),
  test: z.string().optional(),
  /** If it expects a violation: like `test`, with `expect` in place of the flags. */
  expecting: z.string().optional(),
  /** The scenario file, if it is inside the working directory, and the hash of its text. */
  source: z.object({ path: z.string(), hash: z.string() }).optional(),
  /** Its scenario was saved beside it. */
  hasScenario: z.boolean().optional(),
  /** It was saved before the shrink, or by an interrupted command. */
  isUnfinished: z.literal(true).optional(),
});

/** How a run, or the stored part of it, has ended. */
const endSchema = z.object({
  reason: z.enum(['violation', 'time', 'events', 'quiet', 'interrupted']),
  verdicts: z.array(verdictSchema),
  /** The ids of the verdicts `holds` whose invariants had nothing to check. */
  vacuous: z.array(z.string()).optional(),
  counters: z.object({
    events: count,
    virtualUs: count,
    sent: count,
    dropped: count,
    byKind: z.record(z.string(), count),
  }),
  /** The rolling hash after the last event. */
  hash: hash64,
});

const wholeRunSchema = z.object({
  ...endSchema.shape,
  /** The hash of each node after the last event. */
  stateHashes: z.array(hash32),
  story: storySchema.optional(),
});

export const footerSchema = z.object({
  ...endSchema.shape,
  violation: violationSchema.nullable(),
  /** For Linux executables: the processor's model, and the SHA-256 of each host file they read. */
  host: z.record(z.string(), z.string()).optional(),
  /** For programs: the build of Node that ran them, such as `v26.15.1 linux-x64`. */
  nodeBuild: z.string().optional(),
  /** In a trace without states: the hash of each node after the last event. */
  stateHashes: z.array(hash32).optional(),
  /** The rest of a run that the trace has only in part. The other fields end with that part. */
  omitted: z
    .object({
      events: count,
      violated: z.string().nullable(),
      /** Set in an abridged trace, whose seed gives the rest. */
      whole: wholeRunSchema.optional(),
    })
    .optional(),
  /** The search has ended its faults only after the last event; see `asPlayed`. */
  endsFaults: z.literal(true).optional(),
  /** The search that found the violation. `changes` turn the scenario into the searched one. */
  search: z
    .object({
      runs: count,
      strategy: z.string().optional(),
      testRuns: count.optional(),
      changes: z.record(z.string(), plain),
    })
    .optional(),
  story: storySchema.optional(),
  /** For each secret variable: the file that had its value, and that file's last change. */
  secretFiles: z
    .record(z.string(), z.object({ file: z.string(), changedAt: z.number() }))
    .optional(),
  /** The test that saved the file. Plain passes and traces up to version 0.10.0 lack it. */
  savedBy: savedBySchema.optional(),
});

export type StoryLine = Readonly<z.infer<typeof storyLineSchema>>;
export type StoryData = Readonly<z.infer<typeof storySchema>>;
/** What a trace is a run of: the scenario, the seed and the nodes. */
export type TraceHeader = z.infer<typeof headerSchema>;
/** What the nodes did when they started, before the first event of a trace. */
export type TraceStart = z.infer<typeof startSchema>;
export type TracedNode = z.infer<typeof nodeSchema>;
/** The states of all nodes after one event of a trace. */
export type Snapshot = z.infer<typeof snapshotSchema>;
export type TracedSend = z.infer<typeof sendSchema>;
export type Patch = z.infer<typeof patchSchema>;
export type Change = z.infer<typeof changeSchema>;
/** One event of a trace, with the messages that it sent and the changes that it made. */
export type TraceEvent = z.infer<typeof eventSchema>;
export type Verdict = z.infer<typeof verdictSchema>;
/** How the run of a trace ended, with its verdicts. */
export type TraceFooter = z.infer<typeof footerSchema>;
export type WholeRun = z.infer<typeof wholeRunSchema>;
export type SavedBy = z.infer<typeof savedBySchema>;
export type TraceEnds = Pick<Trace, 'header' | 'footer'>;
export type TracedViolation = z.infer<typeof violationSchema>;

/** A run in memory; `footer` is null when the file ends before the run did. */
export interface Trace {
  readonly header: TraceHeader;
  readonly start: TraceStart;
  /** In the order of their indices; the first is the beginning. */
  readonly snapshots: readonly Snapshot[];
  readonly events: readonly TraceEvent[];
  readonly footer: TraceFooter | null;
}

/** `n2<-n1 AppendEntries#1a2b3c4d`: identifies the event independently of other events. */
export function identityOf({ stem, content }: TraceEvent): string {
  return content === undefined ? stem : `${stem}#${hex32(content)}`;
}

/** `n2<-n1 AppendEntries term=3 prev=4 +2`: the event for display. */
export function labelOf({ stem, words }: TraceEvent): string {
  return words === undefined ? stem : `${stem} ${words}`;
}

/** An actor's name; `world` for -1. */
export function nameOf({ nodes, clients }: TraceHeader, actor: number): string {
  return actor < 0 ? 'world' : (nodes[actor] ?? clients[actor - nodes.length] ?? `a${actor}`);
}

/** A non-cryptographic hash of a text, as 16 hexadecimal digits. */
export function textHash(text: string): string {
  return hex32(finish(mixString(0x6a09e667, text))) + hex32(finish(mixString(0x3c6ef372, text)));
}

/** The verdicts for a reader. An invariant that had nothing to check is shown as untested. */
export function shownVerdicts({ verdicts, vacuous = [] }: TraceFooter): Verdict[] {
  return verdicts.map((one) => (vacuous.includes(one.id) ? { ...one, outcome: 'unknown' } : one));
}
