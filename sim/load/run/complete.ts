/** Writes out what a user's file leaves to Schism: the protocol, clients, the end of the run. */
import { contextIn, scenarioFor, type Context } from '../../advisor/index.ts';
import { isMapping, LONGEST_US } from '../../engine/index.ts';
import { PROGRESS_AFTER_LIES } from '../../progress/index.ts';
import { duration } from '../../support/values/index.ts';
import { checkSource, Draft, impliedEdits, SLOWEST_MS, writeInline } from '../../scenario/index.ts';
import { hasRandomByzantineFaults, setting } from '../../scenario/index.ts';
import type {
  Advised,
  Edit,
  LoadOptions,
  Mapping,
  Problem,
  ProtocolEntry,
  Scenario,
  Source,
} from '../../scenario/index.ts';
import { catalogue as builtIn } from '../registry/index.ts';

export interface Completing extends LoadOptions {
  /** Set by `run`, which gives a plain file clients. A search sends its own requests. */
  readonly isForRun?: boolean;
}

type Completed = Draft | readonly Problem[];

const OF_PROGRAMS = ['programs', 'program', 'compose', 'maelstrom'];

export function completeText(text: string, options: Completing): string | readonly Problem[] {
  const whole = completed(Draft.of(text), options);
  return whole instanceof Draft ? whole.text : whole;
}

/** Returns the whole scenario, or the problems at their places in the user's text. */
export function completed(draft: Draft, options: Completing): Completed {
  const source = draft.source(options.file);
  const { data, isWrapped, problems } = source;
  if (!isMapping(data) || problems.length > 0) return draft;
  if (OF_PROGRAMS.some((key) => key in data)) return isWrapped ? Draft.of(data) : draft;
  const isContext = isWrapped === true || ('problem_type' in data && !('protocol' in data));
  if (!isContext) return withImplied(draft, { ...source, data }, options);
  const loaded = contextIn(source);
  if (!loaded.ok) return loaded.problems;
  if ((loaded.context.network_assumptions.latency_ms ?? 0) > SLOWEST_MS) {
    const message =
      `expected at most ${SLOWEST_MS}: a slower network cannot be simulated, because its ` +
      'timeouts do not fit into the longest run (2h)';
    return [source.locate({ path: ['network_assumptions', 'latency_ms'], at: 'value', message })];
  }
  const { context } = loaded;
  const complete = (asked: Context): Completed => {
    const { data: whole, ...advised } = scenarioFor(asked, data);
    return withImplied(Draft.of(whole), { ...source, data: whole }, options, advised);
  };
  const whole = complete(context);
  const { cluster_config: cluster } = context;
  const failures = cluster?.failure_tolerance ?? 0;
  const isOwn = ['protocol', 'options', 'duration', 'workload', 'mutants'].some(
    (key) => key in data,
  );
  if (isOwn || cluster === undefined || failures === 0 || converges(whole)) return whole;
  const most = largestBelow(failures, (failure_tolerance) =>
    converges(complete({ ...context, cluster_config: { ...cluster, failure_tolerance } })),
  );
  const message =
    `expected at most ${most} at this latency: more replicas cannot be simulated, because they ` +
    'may not converge within the longest run (2h)';
  return [source.locate({ path: ['cluster_config', 'failure_tolerance'], at: 'value', message })];
}

/** Whether the run leaves time for its final reads, if it has any. */
function converges(whole: Completed): boolean {
  if (!(whole instanceof Draft) || whole.at('workload', 'final_reads') === undefined) return true;
  const timeOf = (key: string): number => duration.parse(whole.at('workload', 'final_reads', key));
  return timeOf('from') + timeOf('spread') < LONGEST_US;
}

/** A binary search. 0 is taken to fit. */
function largestBelow(limit: number, fits: (value: number) => boolean): number {
  let low = 0;
  let high = limit;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (fits(middle)) low = middle;
    else high = middle;
  }
  return low;
}

function withImplied(
  draft: Draft,
  source: Source & { readonly data: Mapping },
  options: Completing,
  advised: Advised = {},
): Completed {
  const loaded = checkSource(source, options);
  if (!loaded.ok) return loaded.problems;
  const entry = options.catalogue.protocols.get(loaded.scenario.protocol);
  const hasDuration = 'duration' in source.data;
  const hasMaxEvents = 'max_events' in source.data;
  const { workload } = source.data;
  const hasOperations = isMapping(workload) && 'operations' in workload;
  const mayBePlain =
    options.isForRun === true &&
    builtIn.protocols.has(loaded.scenario.protocol) &&
    loaded.scenario.advised === undefined &&
    advised.outages === undefined &&
    !('expect' in source.data);
  const edits = entry
    ? impliedEdits(loaded.scenario, {
        entry,
        hasDuration,
        hasMaxEvents,
        hasOperations,
        mayBePlain,
        ...advised,
      })
    : [];
  const lies = entry && options.isForRun !== true ? liesOfSearch(loaded.scenario, entry) : [];
  return draft.with([...edits, ...lies]);
}

/** The check of progress after lies needs them to end, which lies at random times never do. */
function liesOfSearch(scenario: Scenario, entry: ProtocolEntry): Edit[] {
  const { faults, random_faults: random, network_assumptions: network } = scenario;
  if (!hasRandomByzantineFaults(scenario) || faults.length > 0 || random !== undefined) return [];
  const searched = {
    ...scenario,
    network_assumptions: { ...network, random_lies: false as const },
  };
  const isChecked = entry.observedChecks?.(searched).further.includes(PROGRESS_AFTER_LIES);
  return isChecked ? setting({ random_lies: false }, 'network_assumptions') : [];
}

/** The protocol for the first line of a report. */
export function protocolText({ protocol, advised }: Scenario): string {
  if (advised === undefined) return protocol;
  return `${protocol}${advised === protocol ? '' : ` (${advised})`}, chosen by advise`;
}

/** Each mutant for the first line of a report, with the options that it sets in this scenario. */
export function mutantTexts({ protocol, mutants, options }: Scenario): string[] {
  return mutants.map((id) => {
    const { sets = {} } =
      builtIn.protocols.get(protocol)?.mutants.find((one) => one.id === id) ?? {};
    const own = Object.entries(sets).filter(([name]) => !(name in options));
    return own.length === 0 ? id : `${id} (sets ${writeInline(Object.fromEntries(own))})`;
  });
}
