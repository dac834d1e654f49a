/** Writes out what a user's file leaves to Schism: the protocol, clients, the end of the run. */
import { contextIn, scenarioFor } from '../advisor/index.ts';
import { checkSource, editScenario, impliedEdits, isMapping } from '../../scenario/index.ts';
import { readSource, SLOWEST_MS, writeYaml } from '../../scenario/index.ts';
import type { LoadOptions, Mapping, Problem, Scenario, Source } from '../../scenario/index.ts';

type Completed = string | readonly Problem[];

const OF_PROGRAMS = ['programs', 'program', 'compose', 'maelstrom'];

/** Returns the whole text, or the problems at their places in the user's text. */
export function completeText(text: string, options: LoadOptions): Completed {
  const source = readSource(text, options.file);
  const { data, isWrapped, problems } = source;
  if (!isMapping(data) || problems.length > 0) return text;
  if (OF_PROGRAMS.some((key) => key in data)) return isWrapped ? writeYaml(data) : text;
  const isContext = isWrapped === true || ('problem_type' in data && !('protocol' in data));
  if (!isContext) return withImplied(text, { ...source, data }, options);
  const loaded = contextIn(source);
  if (!loaded.ok) return loaded.problems;
  if ((loaded.context.network_assumptions.latency_ms ?? 0) > SLOWEST_MS) {
    const message =
      `expected at most ${SLOWEST_MS}: a slower network cannot be simulated, because its ` +
      'timeouts do not fit into the longest run (2h)';
    return [source.locate({ path: ['network_assumptions', 'latency_ms'], at: 'value', message })];
  }
  const { data: whole, operations } = scenarioFor(loaded.context, data);
  return withImplied(writeYaml(whole), { ...source, data: whole }, options, operations);
}

function withImplied(
  text: string,
  source: Source & { readonly data: Mapping },
  options: LoadOptions,
  operations?: ReturnType<typeof scenarioFor>['operations'],
): Completed {
  const loaded = checkSource(source, options);
  if (!loaded.ok) return loaded.problems;
  const entry = options.catalogue.protocols.get(loaded.scenario.protocol);
  const hasDuration = 'duration' in source.data;
  const { workload } = source.data;
  const hasOperations = isMapping(workload) && 'operations' in workload;
  const edits = entry
    ? impliedEdits(loaded.scenario, { entry, hasDuration, hasOperations, operations })
    : [];
  return edits.length === 0 ? text : editScenario(text, edits);
}

/** The protocol for the first line of a report. */
export function protocolText({ protocol, advised }: Scenario): string {
  if (advised === undefined) return protocol;
  return `${protocol}${advised === protocol ? '' : ` (${advised})`}, chosen by advise`;
}
