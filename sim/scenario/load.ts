/** Parses YAML text into a scenario, or returns all of its problems. */
import { ADAPTER_WORKLOAD } from './adapter.ts';
import { coerceSpelling, matchWord } from './check/coerce.ts';
import type { Catalogue } from './catalogue.ts';
import { checkMeaning } from './check/scenario.ts';
import { Draft } from './draft.ts';
import { isFaultModel } from './fault-model.ts';
import { shapeProblems, type Located } from './check/issues.ts';
import { sortProblems, type Problem } from './check/problems.ts';
import { scenarioSchema, type Scenario } from './schema/scenario.ts';
import { timelineEntry } from './schema/faults.ts';
import { isCommand, isServer } from './schema/programs.ts';
import { beat } from './schema/lesson.ts';
import { initialNode, scheduleStep } from './schema/schedule.ts';
import { show, MODULE_PATH } from '../support/values/index.ts';
import { readSource, type Source } from './check/source.ts';
import { schemaPathOf } from './phases.ts';
import { migrated, migrationsOf } from './retired.ts';
import { RULE_KINDS, type RuleKind } from './rules.ts';
import { PROGRAMS, programsIn, withPrograms } from './with-programs.ts';

export interface LoadOptions {
  /** The name under which problems are reported. */
  readonly file: string;
  readonly catalogue: Catalogue;
}

export type Loaded =
  | { readonly ok: true; readonly scenario: Scenario }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/**
 * Loads a scenario and never throws. Problems are returned in file order. If there are syntax
 * errors, only those are reported. Otherwise the result has all schema errors, and the semantic
 * errors of every well-formed section.
 */
export function loadScenario(text: string, options: LoadOptions): Loaded {
  return checkSource(readSource(text, options.file), options);
}

/** Like `loadScenario`, for a text that has been parsed. It modifies the source's data. */
export function checkSource(source: Source, { file, catalogue }: LoadOptions): Loaded {
  if (source.problems.length > 0) return { ok: false, problems: sortProblems(source.problems) };
  const migrations = migrationsOf(source.data);
  const data = withPrograms(
    migrations.length === 0 ? source.data : migrated(Draft.of(source.data as object)).data,
  );
  if (typeof data !== 'object' || data === null || Array.isArray(data)) {
    const found = data === null ? 'an empty file' : show(data);
    const expected = 'expected a scenario (a mapping with name, protocol, cluster_config, …)';
    const message = `${expected}, found ${found}`;
    const problem = source.locate({ path: [], at: 'value', message });
    return { ok: false, problems: [problem] };
  }
  if (!('name' in data)) Object.assign(data, { name: nameOf(file) });
  assumeTransport(data as Record<string, unknown>, catalogue);
  const drawn = takeFaultModel(data as Record<string, unknown>);
  const retired = migrations.flatMap(({ row: { key, since, statesDefault }, value }) =>
    value === undefined && !statesDefault ? [{ key, since }] : [],
  );
  const kind = catalogue.protocols.get(PROGRAMS)?.nodeKind;
  const derived = {
    ...drawn,
    ...questionIn(data),
    ...emptyTimelineIn(data),
    ...(retired.length > 0 && { retired }),
    ...(kind?.maySendDatagrams === true && { maySendDatagrams: true as const }),
  };
  const first = scenarioSchema.safeParse(data);
  if (first.success && isMeaningful(data, first.data, catalogue)) {
    return { ok: true, scenario: { ...first.data, ...derived } };
  }
  fixSpelling(data as Record<string, unknown>, catalogue);
  const located = [
    ...shapeProblems(scenarioSchema, data, [], optionPaths(data, catalogue)),
    ...meaningProblems(data, catalogue),
  ];
  if (located.length > 0) {
    const asWritten = (problem: Located): Located => {
      const under = (key: string): Located => ({ ...problem, path: problem.path.with(0, key) });
      if (problem.path[0] === ADAPTER_WORKLOAD) return under('workload');
      return drawn !== null && problem.path[0] === 'allowed_faults' ? under('faults') : problem;
    };
    const problems = located.map((problem) => source.locate(asWritten(problem)));
    return { ok: false, problems: sortProblems(problems) };
  }
  return { ok: true, scenario: { ...scenarioSchema.parse(data), ...derived } };
}

/** The options of the scenario's protocol, such as `options.pre_vote`. */
function optionPaths({ protocol = '' }: Partial<Scenario>, { protocols }: Catalogue): string[] {
  const keys = Object.keys(protocols.get(protocol)?.optionsSchema.shape ?? {});
  return keys.map((key) => `options.${key}`);
}

/** A file with `seed` and `expect` describes one run, and its `shows` is about that run alone. */
function questionIn(data: object): Pick<Scenario, 'seeksShows'> {
  const { shows, seed, expect, programs } = data as Partial<Scenario>;
  const isOneRun = seed !== undefined && expect !== undefined;
  return shows?.length && !isOneRun && programs === undefined ? { seeksShows: true } : {};
}

/** As an option of a test, `faults: []` allows no fault, so its author may expect that here too. */
function emptyTimelineIn(data: object): Pick<Scenario, 'hasEmptyTimeline'> {
  const { faults, allowed_faults: model } = data as Partial<Scenario>;
  const isEmpty = Array.isArray(faults) && faults.length === 0;
  return isEmpty && model === undefined ? { hasEmptyTimeline: true } : {};
}

/** `split-brain` of `scenarios/split-brain.yaml`. */
function nameOf(file: string): string {
  return file.replace(/^.*[\\/]/, '').replace(/\.(ya?ml|json)$/i, '') || 'scenario';
}

/** Moves a fault model from `faults` to `allowed_faults`; null when there is none to move. */
function takeFaultModel(data: Record<string, unknown>): { readonly drawsFaults: true } | null {
  if (!isFaultModel(data['faults']) || 'allowed_faults' in data) return null;
  data['allowed_faults'] = data['faults'];
  delete data['faults'];
  return { drawsFaults: true };
}

/** The module that a text names as its protocol (`./my-protocol.ts`), if it does. */
export function moduleNamedIn(text: string): string | null {
  return pathAt(Draft.of(text), 'protocol');
}

/** The module that a text names as its state machine, if it does. */
export function stateMachineIn(text: string): string | null {
  return /state_machine|\\/.test(text) ? pathAt(Draft.of(text), 'state_machine') : null;
}

export function pathAt(draft: Draft, key: string): string | null {
  const path = draft.at(key);
  return typeof path === 'string' && MODULE_PATH.test(path) ? path : null;
}

/** The modules that a scenario names for its rules. */
export function ruleModulesOf(draft: Draft): { kind: RuleKind; module: string }[] {
  return RULE_KINDS.flatMap((kind) => {
    const module = pathAt(draft, kind);
    return module === null ? [] : [{ kind, module }];
  });
}

/** Every file of code that a text names: its protocol, rules and programs. */
export function filesNamedIn(text: string): string[] {
  const {
    programs = {},
    describe,
    client,
    adapter_workload: workload,
    setup = '',
  } = programsIn(text) ?? {};
  const runs = Object.values(programs).flatMap(({ run, next }) => [run, ...next]);
  const schemas = Object.values(programs).flatMap((one) => schemaPathOf(one) ?? []);
  const bins = Object.values(programs)
    .filter(isServer)
    .map(({ options }) => options['bin']);
  const named = [...runs, setup, ...schemas, ...bins.filter((bin) => typeof bin === 'string')];
  const files = named.filter((run) => /[\\/]/.test(run) && !isCommand(run));
  return [
    moduleNamedIn(text),
    stateMachineIn(text),
    ...ruleModulesOf(Draft.of(text)).map(({ module }) => module),
    describe,
    client,
    workload?.adapter,
    ...files,
  ].flatMap((name) => name ?? []);
}

/** If a protocol's transport preserves order, links default to `fifo: true`. */
function assumeTransport(data: Record<string, unknown>, { protocols }: Catalogue): void {
  const { protocol, network_assumptions: network = {} } = data;
  if (typeof protocol !== 'string' || protocols.get(protocol)?.fifo !== true) return;
  const isMapping = typeof network === 'object' && network !== null && !Array.isArray(network);
  if (isMapping) data['network_assumptions'] = { fifo: true, ...network };
}

function fixSpelling(data: Record<string, unknown>, { protocols }: Catalogue): void {
  coerceSpelling(scenarioSchema, data);
  const { protocol, options } = data;
  if (typeof protocol !== 'string') return;
  const name = matchWord(protocol, [...protocols.keys()]) ?? protocol;
  data['protocol'] = name;
  const entry = protocols.get(name);
  if (entry !== undefined && options !== undefined) coerceSpelling(entry.optionsSchema, options);
}

function isMeaningful(data: object, scenario: Scenario, catalogue: Catalogue): boolean {
  const { faults, schedule, initial = {}, lesson } = scenario;
  const parts = {
    faults,
    schedule,
    initial: new Map(Object.entries(initial)),
    beats: lesson?.beats ?? [],
  };
  return checkMeaning(data as Record<string, unknown>, scenario, parts, catalogue).length === 0;
}

/** Runs the semantic checks on each section, entry and step that matches the schema. */
function meaningProblems(data: object, catalogue: Catalogue): Located[] {
  const raw = data as Record<string, unknown>;
  const sections: Record<string, unknown> = {};
  for (const [key, schema] of Object.entries(scenarioSchema.shape)) {
    const result = schema.safeParse(raw[key]);
    if (result.success) sections[key] = result.data;
  }
  const parts = {
    faults: parsedItems(raw['faults'], timelineEntry),
    schedule: parsedItems(raw['schedule'], scheduleStep),
    initial: parsedFields(raw['initial'], initialNode),
    beats: parsedItems((raw['lesson'] as { beats?: unknown } | null | undefined)?.beats, beat),
  };
  return checkMeaning(raw, sections, parts, catalogue);
}

interface Parser<T> {
  safeParse(value: unknown): { success: true; data: T } | { success: false };
}

/** Parses each item of a list. An invalid item becomes null, so indexes stay the same. */
function parsedItems<T>(list: unknown, schema: Parser<T>): (T | null)[] {
  if (!Array.isArray(list)) return [];
  return list.map((item) => {
    const result = schema.safeParse(item);
    return result.success ? result.data : null;
  });
}

/** Returns the fields of a mapping that match the schema. */
function parsedFields<T>(mapping: unknown, schema: Parser<T>): Map<string, T> {
  const found = new Map<string, T>();
  if (typeof mapping !== 'object' || mapping === null) return found;
  for (const [key, value] of Object.entries(mapping)) {
    const result = schema.safeParse(value);
    if (result.success) found.set(key, result.data);
  }
  return found;
}
