/** Draws the requests that a scenario sends to nodes: changes of members, splits, merges, posts. */
import * as fc from 'fast-check';
import type { Fault } from '../../sim/faults/index.ts';
import type { ProtocolEntry, Scenario, ScriptCommand } from '../../sim/scenario/index.ts';
import { clusterOf, drawn } from './options.ts';

/** No client uses this key, so their history stays whole. */
const PUT: ScriptCommand = { type: 'put', key: 'scripted', value: 1 };

/** A search sends some requests only with certain options or mutants. A user may send all. */
export function requestsOf(entry: ProtocolEntry, scenario: Scenario): fc.Arbitrary<Fault> {
  const cluster = clusterOf(scenario);
  const { nodes } = cluster;
  const mutants = entry.mutants.map(({ id }) => id);
  const forMutants = entry.searchOptions?.(entry.mutants.flatMap(({ needs }) => needs));
  const commandsWith = (options: unknown): ScriptCommand[] =>
    [scenario.options, { ...forMutants, ...scenario.options }, options as Scenario['options']]
      .flatMap((written) => entry.searchRequests?.(written, nodes, mutants) ?? [])
      .filter((command) => !entry.requestProblem?.(command, nodes, scenario.options));
  return fc.record({
    kind: fc.constant('request' as const),
    node: fc.constantFrom('{leader}', '{leader}', '{any}', ...nodes.slice(0, 1)),
    command: drawn(entry.optionsSchema, cluster).chain((options) =>
      fc.constantFrom(PUT, ...commandsWith(options)),
    ),
  });
}
