/** What dates a stored run. It is plain data, so that a page can post it to its worker. */
import type { FaultAction } from '../engine/index.ts';
import { newerRelease } from '../support/values/index.ts';
import type { Marks, Snapshot, TraceEvent, TraceFooter, TraceHeader } from '../trace/index.ts';

export interface StoredRun {
  /** The version that wrote it. Null if that is no release of Schism. */
  readonly release: string | null;
  readonly seed: string;
  /** Null for a trace without a footer, which would have had them. */
  readonly marks: Marks | null;
  /** Null for a regression file. */
  readonly trace: TraceFacts | null;
}

interface TraceFacts {
  readonly learnsLabels: boolean;
  readonly readsHeaders: boolean;
  readonly asksReceivers: boolean;
  /** Whether any node is marked as a server under test. */
  readonly marksServers: boolean;
  readonly namesNodeBuild: boolean;
  /** The version of the model of Linux. Null without executables. */
  readonly kernel: number | null;
  /** The ids of the invariants that were checked. */
  readonly checked: readonly string[];
  /** The id of the one that ended the run. */
  readonly violated: string | null;
  /** The timed faults that happened, if the release may have drawn them otherwise. */
  readonly faults: readonly FaultAction[];
}

/** A trace that is read block by block, as in the viewer. */
export interface TraceBlocks {
  readonly header: TraceHeader;
  readonly footer: TraceFooter | null;
  readonly count: number;
  snapshotAt(index: number): Snapshot | undefined;
  slice(from: number, to: number): readonly TraceEvent[];
}

interface WholeTrace extends Pick<TraceBlocks, 'header' | 'footer'> {
  readonly snapshots: readonly Snapshot[];
  readonly events: readonly TraceEvent[];
}

/** Up to this release, a seed gave drawn faults without their cluster forms. */
export const LAST_WITHOUT_CLUSTER_FORMS = '0.5.0';
/** The first regression files named no release. */
const UNNAMED_RELEASE = '0.5.0';

export function storedTrace({ header, footer, snapshots, events }: WholeTrace): StoredRun {
  return storedBlocks({
    header,
    footer,
    count: events.length,
    snapshotAt: () => snapshots[0],
    slice: () => events,
  });
}

export function storedBlocks(blocks: TraceBlocks): StoredRun {
  const { header, footer } = blocks;
  const release = /^\d+\.\d+\.\d+/.test(header.engine) ? header.engine : null;
  const firstNodes = blocks.snapshotAt(-1)?.nodes;
  const events = isUpTo(release, LAST_WITHOUT_CLUSTER_FORMS) ? blocks.slice(0, blocks.count) : [];
  const trace: TraceFacts = {
    learnsLabels: header.learnsLabels === true,
    readsHeaders: header.readsHeaders === true,
    asksReceivers: header.asksReceivers === true,
    marksServers: firstNodes?.some(({ state }) => 'isTestedServer' in Object(state)) ?? true,
    namesNodeBuild: footer?.nodeBuild !== undefined,
    kernel: footer?.host === undefined ? null : Number(footer.host['kernel'] ?? 1),
    checked: footer?.verdicts.map(({ id }) => id) ?? [],
    violated: footer?.violation?.invariant ?? null,
    faults: events
      .filter(({ kind }) => kind === 'fault')
      .map(({ payload }) => payload as FaultAction)
      .filter((fault) => 'forUs' in fault),
  };
  return { release, seed: header.seed, marks: footer && marksOf(footer), trace };
}

export function storedRegression(
  file: Marks & { readonly release?: string | undefined; readonly seed: string },
): StoredRun {
  const { release = UNNAMED_RELEASE, seed } = file;
  return { release, seed, marks: marksOf(file), trace: null };
}

/** Whether `release` is `last` or an earlier one. */
export function isUpTo(release: string | null, last: string): boolean {
  return release !== null && newerRelease(release, last) === null;
}

function marksOf({ timerLists, redisDeadlines, fineClocks, singleSyncs }: Marks): Marks {
  return { timerLists, redisDeadlines, fineClocks, singleSyncs };
}
