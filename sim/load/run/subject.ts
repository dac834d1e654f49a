/** A validated scenario that can be prepared for any number of runs. */
import { isCore } from '../../compiled/index.ts';
import { catalogue, entryOf, withEntry, withStateMachine } from '../registry/index.ts';
import {
  formatProblems,
  isMapping,
  loadScenario,
  prepare,
  readSource,
  stateMachineIn,
  writeYaml,
} from '../../scenario/index.ts';
import type {
  Catalogue,
  Prepared,
  Problem,
  Scenario,
  ScenarioInput,
} from '../../scenario/index.ts';
import { completeText } from './complete.ts';

export interface Subject {
  /** The YAML text as a trace stores it. Module paths are relative to the current folder. */
  readonly text: string;
  /** Its file's name, for messages and traces. */
  readonly file: string;
  readonly scenario: Scenario;
  readonly catalogue: Catalogue;
  /** The paths of the options that the scenario left unset and a search has tuned. */
  readonly tunedOptions?: readonly (readonly string[])[];
  /** @deprecated The same as `tunedOptions`. */
  readonly knobs?: readonly (readonly string[])[];
  /** The text has a `duration`, but the test that it was made from has none. */
  readonly hasDefaultDuration?: boolean;
  /** Notes from opening the scenario, for verbose output. */
  readonly remarks?: readonly string[];
  /** Creates a fresh world configuration for one run. */
  prepare(seed: string): Prepared;
}

/** A scenario with the same keys as a file. The default name is derived from the protocol. */
export type SubjectInput = ScenarioInput;

/** The form of the specification. Without `protocol`, it gets the one that `advise` chooses. */
type ContextInput = Partial<ScenarioInput> &
  (
    | Required<Pick<ScenarioInput, 'problem_type'>>
    | { readonly distributed_context: ContextInput }
    | { readonly parameters: ContextInput }
  );

/** The exports of a module with a protocol: `protocol`, `invariants`, `defaultOptions`. */
export type ProtocolModule = Readonly<Record<string, unknown>>;

/**
 * Creates a scenario for tests from an object or from YAML text. For your own protocol, set
 * `protocol` to the path of its module, relative to the working directory so that a replay finds
 * it. Pass its exports as `module`: `import * as lock from './lock.ts'`. A `state_machine` works
 * the same way. A WebAssembly module needs only its path. Throws an Error that lists all problems.
 */
export function subject(
  source: SubjectInput | ContextInput | string,
  module?: ProtocolModule,
): Subject {
  const protocol = typeof source === 'string' ? undefined : source.protocol;
  const written = typeof source === 'string' ? source : writeYaml(named(source));
  const file = `${fileName(protocol ?? 'scenario')}.yaml`;
  const known = withModule(written, module);
  const text = completeText(written, { file, catalogue: known });
  if (typeof text !== 'string') throw unusable(formatProblems(text));
  return subjectOf(text, file, known);
}

const unusable = (problems: string): Error => new Error(`the scenario cannot be used\n${problems}`);

/** Like `subject`, for a text with its own catalogue. */
export function subjectOf(text: string, file: string, known: Catalogue): Subject {
  const found = trySubject(text, file, known);
  if (typeof found === 'string') throw unusable(found);
  return found;
}

/** Returns the subject, or a description of all problems in the text. */
export function trySubject(text: string, file: string, known: Catalogue): Subject | string {
  const read = readSubject(text, file, known);
  return read.ok ? read.open : formatProblems(read.problems);
}

export function readSubject(text: string, file: string, catalogue: Catalogue): Opened {
  const loaded = loadScenario(text, { file, catalogue });
  if (!loaded.ok) return loaded;
  const { scenario } = loaded;
  const prepareRun = (seed: string) => prepare(scenario, { seed, catalogue });
  return { ok: true, open: { text, file, scenario, catalogue, prepare: prepareRun } };
}

function named({ name, ...rest }: SubjectInput | ContextInput): object {
  return { name: name ?? (rest.protocol && `a scenario of ${rest.protocol}`), ...rest };
}

function withModule(text: string, module?: ProtocolModule): Catalogue {
  const machine = stateMachineIn(text);
  if (machine !== null) return module ? withStateMachine(catalogue, machine, module) : catalogue;
  const name = protocolIn(text);
  if (module === undefined && !isCore(name)) return catalogue;
  const entry = entryOf(name, module ?? {}, catalogue);
  if (typeof entry === 'string') throw new Error(entry);
  return withEntry(catalogue, entry);
}

function protocolIn(text: string): string {
  const { data } = readSource(text, '');
  return isMapping(data) && typeof data['protocol'] === 'string' ? data['protocol'] : '';
}

/** `lock` for `./test/examples/lock.ts`. */
function fileName(protocol: string): string {
  return protocol.replace(/^.*\//, '').replace(/\.\w+$/, '');
}

export type Opened =
  | { readonly ok: true; readonly open: Subject }
  | { readonly ok: false; readonly problems: readonly Problem[] };
