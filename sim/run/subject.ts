/** A scenario that has passed all checks, ready to be prepared again and again. */
import { isCore } from '../compiled/index.ts';
import { catalogue, entryOf, withEntry, withStateMachine } from '../registry/index.ts';
import {
  formatProblems,
  loadScenario,
  prepare,
  stateMachineIn,
  writeYaml,
} from '../scenario/index.ts';
import type { Catalogue, Prepared, Problem, Scenario, ScenarioInput } from '../scenario/index.ts';

export interface Subject {
  /** As YAML, as a trace keeps it: a user's module is named from the present folder. */
  readonly text: string;
  /** Its file's name, for messages and traces. */
  readonly file: string;
  readonly scenario: Scenario;
  readonly catalogue: Catalogue;
  /** Paths at which a search has written something that the scenario left open. */
  readonly tunedOptions?: readonly (readonly string[])[];
  /** @deprecated The same as `tunedOptions`. */
  readonly knobs?: readonly (readonly string[])[];
  /** What was found when it was opened, for those who want to know more. */
  readonly remarks?: readonly string[];
  /** A world of its own for each run. */
  prepare(seed: string): Prepared;
}

/** A scenario as a file would have it; without a name it is called after its protocol. */
export type SubjectInput = ScenarioInput;

/** The exports of a module with a protocol: `protocol`, `invariants`, `defaultOptions`. */
export type ProtocolModule = Readonly<Record<string, unknown>>;

/**
 * A scenario for tests, from an object or from YAML text. For a protocol of your own, `protocol` is
 * the path of its module (seen from where the tests run, so that a replay finds it), and `module`
 * what it exports: `import * as lock from './lock.ts'`; a compiled core needs only its path.
 * The same goes for a `state_machine`. Throws an Error with all problems.
 */
export function subject(source: SubjectInput | string, module?: ProtocolModule): Subject {
  const text = typeof source === 'string' ? source : writeYaml(named(source));
  const file = typeof source === 'string' ? 'scenario.yaml' : `${fileName(source.protocol)}.yaml`;
  return subjectOf(text, file, withModule(source, text, module));
}

/** The same for a text that comes with a catalogue of its own. */
export function subjectOf(text: string, file: string, known: Catalogue): Subject {
  const found = trySubject(text, file, known);
  if (typeof found === 'string') throw new Error(`the scenario cannot be used\n${found}`);
  return found;
}

/** The subject, or everything that is wrong with the text. */
export function trySubject(text: string, file: string, known: Catalogue): Subject | string {
  const loaded = loadScenario(text, { file, catalogue: known });
  if (!loaded.ok) return formatProblems(loaded.problems);
  const { scenario } = loaded;
  return {
    text,
    file,
    scenario,
    catalogue: known,
    prepare: (seed) => prepare(scenario, { seed, catalogue: known }),
  };
}

function named({ name, ...rest }: SubjectInput): ScenarioInput {
  return { name: name ?? `a scenario of ${rest.protocol}`, ...rest };
}

function withModule(
  source: SubjectInput | string,
  text: string,
  module?: ProtocolModule,
): Catalogue {
  const machine = stateMachineIn(text);
  if (machine !== null) return module ? withStateMachine(catalogue, machine, module) : catalogue;
  const name = typeof source === 'string' ? protocolIn(source) : source.protocol;
  if (module === undefined && !isCore(name)) return catalogue;
  const entry = entryOf(name, module ?? {}, catalogue);
  if (typeof entry === 'string') throw new Error(entry);
  return withEntry(catalogue, entry);
}

function protocolIn(text: string): string {
  return /^protocol:\s*['"]?([^\s'"#]+)/m.exec(text)?.[1] ?? '';
}

/** `lock` for `./test/examples/lock.ts`. */
function fileName(protocol: string): string {
  return protocol.replace(/^.*\//, '').replace(/\.\w+$/, '');
}

export type Opened =
  | { readonly ok: true; readonly open: Subject }
  | { readonly ok: false; readonly problems: readonly Problem[] };
