/** Opens scenarios in the page: with the protocols that the page was built with. */
import { assert, valueOf, type DrawKey, type Strategy } from '../../engine/index.ts';
import type { RequestFault } from '../../faults/index.ts';
import { catalogue, entryOf, withStateMachine } from '../../registry/index.ts';
import {
  editScenario,
  formatProblems,
  loadScenario,
  moduleNamedIn,
  stateMachineIn,
} from '../../scenario/index.ts';
import { prepare, type Catalogue, type Prepared } from '../../scenario/index.ts';
import type { TraceHeader } from '../../trace/index.ts';
import { ownModuleOf } from '../model/own-module.ts';

/** A scenario that is ready to run, or a sentence why it cannot. */
export function prepareText(text: string, file: string, seed: string): Prepared | string {
  const known = catalogueIn(text);
  if (typeof known === 'string') return known;
  const loaded = loadScenario(text, { file, catalogue: known });
  if (!loaded.ok) return formatProblems(loaded.problems).trimEnd();
  return prepare(loaded.scenario, { seed, catalogue: known });
}

/** With the user's own protocol, if the page was built with it. */
function catalogueIn(text: string): Catalogue | string {
  const machine = stateMachineIn(text);
  const name = moduleNamedIn(text) ?? machine;
  if (name === null) return catalogue;
  const module = ownModuleOf(name);
  if (module === null) {
    return (
      `this page was built without the module ${name}: its runs can be looked at here, but not ` +
      'changed. "schism view", where the module is, builds a page with it if esbuild is installed'
    );
  }
  if (name === machine) return withStateMachine(catalogue, name, module.exported);
  const entry = entryOf(name, module.exported, catalogue);
  if (typeof entry === 'string') return entry;
  return { ...catalogue, protocols: new Map([...catalogue.protocols, [name, entry]]) };
}

/** The fault for `put x 1` at a node, checked like a step of a schedule; or what is wrong. */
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

/** The scenario's text with other values at its top. */
export function rewritten(text: string, fields: Readonly<Record<string, unknown>>): string {
  return editScenario(
    text,
    Object.entries(fields).map(([field, value]) => ({ path: [field], value })),
  );
}

/** Gives the draws that a trace knows, and the seed's own for all others. */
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
