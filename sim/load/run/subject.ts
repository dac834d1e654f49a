/** A validated scenario that can be prepared for any number of runs. */
import { learnStated, withKnownSecrets } from '../registry/index.ts';
import { isAbsolute, resolve } from 'node:path';
import { isCore } from '../../compiled/index.ts';
import { catalogue, entryOf, limitCalls, withEntry, withStateMachine } from '../registry/index.ts';
import { classEntry, isClassFile, isClassModule, withNodeRulesNow } from '../registry/index.ts';
import type { LoadClass } from '../../classes/index.ts';
import { checkSource, Draft, formatProblems, pathAt, prepare } from '../../scenario/index.ts';
import type {
  Catalogue,
  Edit,
  Prepared,
  Problem,
  Scenario,
  ScenarioInput,
} from '../../scenario/index.ts';
import { isFile } from '../../support/io/index.ts';
import { completed } from './complete.ts';

/** A checked scenario with its protocol, from which the world of each seed is made. */
export interface Subject {
  /** The YAML text as a trace stores it. Module paths are relative to the current folder. */
  readonly text: string;
  /** Its file's name, for messages and traces. */
  readonly file: string;
  readonly scenario: Scenario;
  readonly catalogue: Catalogue;
  /** The paths of the options that the scenario left unset and a search has tuned. */
  readonly tunedOptions?: readonly (readonly string[])[];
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

/** See sim/frontends/property/subject.ts. Throws an Error that lists all problems. */
export function subject(
  source: SubjectInput | ContextInput | string,
  module?: ProtocolModule,
  loadClass?: LoadClass,
): Subject {
  const protocol = typeof source === 'string' ? undefined : source.protocol;
  if (typeof source !== 'string') refuseFunctions(source);
  const written = withPathOfClass(Draft.of(typeof source === 'string' ? source : named(source)));
  const file = `${fileName(protocol ?? 'scenario')}.yaml`;
  const plain = Draft.of(written.source(file).data ?? {});
  learnStated(plain, '.', module !== undefined);
  const known = withNodeRulesNow(withModule(plain, module, loadClass), plain);
  const draft = completed(written, { file, catalogue: known });
  if (!(draft instanceof Draft)) throw unusable(draft);
  return subjectOf(draft, file, known);
}

/** `simulate` takes functions, but a subject must be a scenario that a trace can store. */
function refuseFunctions(source: object): void {
  const problems = Object.entries(source)
    .filter(([, value]) =>
      [value, ...Object.values(Object(value) as object)].some((one) => typeof one === 'function'),
    )
    .map(
      ([key]) => `${key}: found a function; export it from a module, and give that module's path`,
    );
  if (problems.length > 0) throw new Error(`the scenario cannot be used\n${problems.join('\n')}`);
}

const unusable = (problems: readonly Problem[]): Error =>
  new Error(`the scenario cannot be used\n${formatProblems(problems)}`);

/** Like `subject`, for a scenario with its own catalogue. */
export function subjectOf(given: Draft | string, file: string, known: Catalogue): Subject {
  const draft = typeof given === 'string' ? Draft.of(withKnownSecrets(given)) : given;
  const read = readSubject(draft, file, known);
  if (!read.ok) throw unusable(read.problems);
  return read.open;
}

export function readSubject(draft: Draft, file: string, catalogue: Catalogue): Opened {
  const loaded = checkSource(draft.source(file), { file, catalogue });
  if (!loaded.ok) return loaded;
  const { scenario } = loaded;
  const prepareRun = (seed: string) => prepare(scenario, { seed, catalogue });
  return { ok: true, open: withDraft({ file, scenario, catalogue, prepare: prepareRun }, draft) };
}

/** Not a field, so that the text decides for a subject that a user has built or spread. */
const drafts = new WeakMap<object, Draft>();

export function draftOf(of: Subject): Draft {
  if (!drafts.has(of)) drafts.set(of, Draft.of(of.text));
  return drafts.get(of) as Draft;
}

export function withDraft<T extends object>(fields: T, draft: Draft): T & Pick<Subject, 'text'> {
  drafts.set(fields, draft);
  const text = { enumerable: true, configurable: true, get: () => draft.text };
  return Object.defineProperty(fields, 'text', text) as T & Pick<Subject, 'text'>;
}

/** `{ ...base, ...fields }` without writing the text. */
export function withFields(base: Subject, fields: Partial<Omit<Subject, 'text'>>): Subject {
  const [own, more] = [base, fields].map((one) => Object.getOwnPropertyDescriptors(one));
  const copy = Object.defineProperties({}, { ...own, ...more, text: { configurable: true } });
  return withDraft(copy as Subject, drafts.get(fields) ?? draftOf(base));
}

/** The subject of the edited scenario, without the optional fields. Throws if it is invalid. */
export function changed(base: Subject, edits: readonly Edit[]): Subject {
  return subjectOf(draftOf(base).with(edits), base.file, base.catalogue);
}

/** Like `changed`, but null if the edited scenario is invalid. */
export function tryChanged(base: Subject, edits: readonly Edit[]): Subject | null {
  const read = readSubject(draftOf(base).with(edits), base.file, base.catalogue);
  return read.ok ? read.open : null;
}

function named({ name, ...rest }: SubjectInput | ContextInput): object {
  return { name: name ?? (rest.protocol && `a scenario of ${rest.protocol}`), ...rest };
}

/** A saved run would take a path without `./` for a protocol's name, and could not be replayed. */
function withPathOfClass(draft: Draft): Draft {
  const name = draft.at('protocol');
  const isBare = typeof name === 'string' && pathAt(draft, 'protocol') === null;
  if (!isBare || isAbsolute(name) || !isClassFile(name)) return draft;
  return draft.with([{ path: ['protocol'], value: `./${name}` }]);
}

function withModule(draft: Draft, module?: ProtocolModule, loadClass?: LoadClass): Catalogue {
  if (['programs', 'program', 'compose'].some((key) => draft.at(key) !== undefined)) {
    throw new Error(
      "subject takes a class or a protocol. To test programs, call simulate from 'schism' " +
        '(docs/programs.md), or make a node of the class in them (docs/your-class.md)',
    );
  }
  const machine = pathAt(draft, 'state_machine');
  if (machine !== null && module) limitCalls();
  if (machine !== null) return module ? withStateMachine(catalogue, machine, module) : catalogue;
  const protocol = draft.at('protocol');
  const name = typeof protocol === 'string' ? protocol : '';
  const isClass = loadClass !== undefined && namesClass(name, module);
  if (module === undefined && !isCore(name) && !isClass) {
    if (pathAt(draft, 'protocol') === null || !isFile(name)) return catalogue;
    throw new Error(
      `subject needs the exports of ${name}: import them with \`import * as module\`, ` +
        'and call subject(scenario, module)',
    );
  }
  if (!isClass && !isCore(name)) limitCalls();
  const entry = isClass
    ? classEntry(loadClass, name, resolve(name), draft.source('').data, module)
    : entryOf(name, module ?? {}, catalogue);
  if (typeof entry === 'string') throw new Error(entry);
  return withEntry(catalogue, entry);
}

function namesClass(name: string, module: ProtocolModule = {}): boolean {
  if ('protocol' in module || 'entry' in module) return false;
  return isClassModule(module) || isClassFile(name);
}

/** `lock` for `./test/examples/lock.ts`. */
function fileName(protocol: string): string {
  return protocol.replace(/^.*\//, '').replace(/\.\w+$/, '');
}

export type Opened =
  | { readonly ok: true; readonly open: Subject }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/** Caches a function of a subject. Its other arguments are compared as JSON. */
export function perSubject<Rest extends unknown[], T>(make: (of: Subject, ...rest: Rest) => T) {
  const made = new WeakMap<Subject, Map<string, T>>();
  return (of: Subject, ...rest: Rest): T => {
    const [known, key] = [made.get(of) ?? new Map<string, T>(), JSON.stringify(rest)];
    if (!known.has(key)) made.set(of, known.set(key, make(of, ...rest)));
    return known.get(key) as T;
  };
}

/** Returns a function that runs pending `finally` checks. Callers await it when a run yields. */
export function settlerOf({ catalogue, scenario }: Subject): () => Promise<void> | null {
  return catalogue.protocols.get(scenario.protocol)?.settle ?? (() => null);
}
