/** Draws the requests that a scenario sends to nodes: changes of members, splits, merges, posts. */
import * as fc from 'fast-check';
import type { Fault } from '../../sim/faults/index.ts';
import type { ProtocolEntry, Scenario, ScriptCommand } from '../../sim/scenario/index.ts';
import { oneIn } from './mostly.ts';
import { clusterOf, drawn } from './options.ts';

/** No client uses this key, so their history stays whole. */
export const PUT: ScriptCommand = { type: 'put', key: 'scripted', value: 1 };

export function requestsOf(entry: ProtocolEntry, scenario: Scenario): fc.Arbitrary<Fault> {
  const { nodes } = clusterOf(scenario);
  return fc.record({
    kind: fc.constant('request' as const),
    node: fc.constantFrom('{leader}', '{leader}', '{any}', ...nodes.slice(0, 1)),
    command: commandsOf(entry, scenario).chain((commands) => fc.constantFrom(PUT, ...commands)),
  });
}

/** A series of requests. Those that name the last node are preferred, since it may be distant. */
export function administrationsOf(entry: ProtocolEntry, scenario: Scenario): fc.Arbitrary<Fault[]> {
  const last = clusterOf(scenario).nodes.at(-1);
  return fc.tuple(commandsOf(entry, scenario), oneIn(3)).chain(([commands, areAll]) => {
    const ofLast = commands.filter((command) => Object.values(command).includes(last ?? ''));
    const request = fc.record({
      kind: fc.constant('request' as const),
      node: fc.constantFrom('{leader}', '{leader}', '{any}'),
      command: fc.constantFrom(PUT, ...(areAll || ofLast.length === 0 ? commands : ofLast)),
    });
    return fc.array(request, { minLength: 20, maxLength: 20 });
  });
}

/** A search sends some requests only with certain options or mutants. A user may send all. */
function commandsOf(entry: ProtocolEntry, scenario: Scenario): fc.Arbitrary<ScriptCommand[]> {
  const cluster = clusterOf(scenario);
  const { nodes } = cluster;
  const mutants = entry.mutants.map(({ id }) => id);
  const forMutants = entry.searchOptions?.(entry.mutants.flatMap(({ needs }) => needs));
  return drawn(entry.optionsSchema, cluster).map((options) =>
    [scenario.options, { ...forMutants, ...scenario.options }, options as Scenario['options']]
      .flatMap((written) => entry.searchRequests?.(written, nodes, mutants) ?? [])
      .filter((command) => !entry.requestProblem?.(command, nodes, scenario.options)),
  );
}
