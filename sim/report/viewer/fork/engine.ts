/** Loads scenarios in the browser, using the protocols that are bundled into the page. */
import { assert, valueOf, type DrawKey, type Strategy } from '../../../engine/index.ts';
import type { RequestFault } from '../../../faults/index.ts';
import { catalogue, entryOf, withStateMachine } from '../../../load/registry/index.ts';
import {
  Draft,
  formatProblems,
  loadScenario,
  moduleNamedIn,
  prepare,
  programsIn,
  ruleModulesOf,
  setting,
  stateMachineIn,
} from '../../../scenario/index.ts';
import type { Catalogue, Prepared } from '../../../scenario/index.ts';
import type { TraceHeader } from '../../../trace/index.ts';
import { ownModuleOf } from '../model/own-module.ts';

/** Returns a scenario that is ready to run, or an error message. */
export function prepareText(
  text: string,
  file: string,
  seed: string,
  known = catalogueIn(text),
): Prepared | string {
  if (typeof known === 'string') return known;
  const loaded = loadScenario(text, { file, catalogue: known });
  if (!loaded.ok) return formatProblems(loaded.problems).trimEnd();
  return prepare(loaded.scenario, { seed, catalogue: known });
}

/** The catalogue, including the user's own protocol if the page was built with it. */
export function catalogueIn(text: string): Catalogue | string {
  const machine = stateMachineIn(text);
  const name = moduleNamedIn(text) ?? machine;
  // Without a `sometimes` rule, a run has the same events and violations.
  const rules = ruleModulesOf(Draft.of(text)).find(({ kind }) => kind !== 'sometimes');
  if (rules !== undefined && programsIn(text) === null) {
    return `this page lacks the rules of ${rules.module}: you can view runs, but not change them`;
  }
  if (name === null) return catalogue;
  const module = ownModuleOf(name);
  if (module === null) {
    return (
      `this page was built without the module ${name}: you can view its runs here, but not ` +
      'change them. To include the module, install esbuild and run "schism view" in its project'
    );
  }
  if (name === machine) return withStateMachine(catalogue, name, module.exported);
  const entry = entryOf(name, module.exported, catalogue);
  if (typeof entry === 'string') return entry;
  return { ...catalogue, protocols: new Map([...catalogue.protocols, [name, entry]]) };
}

/** Builds the fault for a request such as `put x 1`, or returns an error message. */
export function parseRequest(
  header: TraceHeader,
  node: string,
  command: string,
): RequestFault | string {
  const { text, file } = header.scenario;
  const known = catalogueIn(text);
  if (typeof known === 'string') return known;
  const edited = rewritten(text, { schedule: [`request ${node} ${command}`], lesson: undefined });
  const loaded = loadScenario(edited, { file, catalogue: known });
  if (!loaded.ok) return loaded.problems.map(({ message }) => message).join('; ');
  const [step] = prepare(loaded.scenario, { seed: header.seed, catalogue: known }).steps;
  assert(step?.type === 'fault' && step.fault.kind === 'request', 'the step is a request');
  return step.fault;
}

/** Replaces top-level fields in the scenario's text. */
export function rewritten(text: string, fields: Readonly<Record<string, unknown>>): string {
  return Draft.of(text).with(setting(fields)).text;
}

/** A strategy that returns the random values recorded in a trace, and the seed's for all others. */
export function knownDraws(
  order: Strategy['order'],
  known: ReadonlyMap<DrawKey, number>,
): Strategy {
  return {
    name: 'fork',
    order,
    begin() {},
    choose: () => 0,
    draw(key, bound) {
      const value = known.get(key);
      return value === undefined || value >= bound ? valueOf(key, bound) : value;
    },
  };
}
