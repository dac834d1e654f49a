/** Loads a user's protocol from the module that a scenario names. */
import { dirname, resolve, sep } from 'node:path';
import { z } from 'zod';
import { isCore, loadCore } from '../../compiled/index.ts';
import { guardedInvariants } from './guard-invariants.ts';
import {
  hasReplicas,
  Draft,
  hasPhases,
  moduleNamedIn,
  pathAt,
  PROGRAMS,
  programsIn,
  programsOf,
  RULE_KINDS,
  stateMachineIn,
} from '../../scenario/index.ts';
import type { Catalogue, ProgramsSection, ProtocolEntry } from '../../scenario/index.ts';
import type { Cluster, Describe, TimedRules } from '../../programs/cluster/index.ts';
import { recordedHistory } from '../../../invariants/history/index.ts';
import { MODULE_PATH } from '../../support/values/index.ts';
import { writtenPath } from '../../support/io/index.ts';
import { isClassFile, isClassModule } from './class-module.ts';
import { movedSetup, projectPathsIn } from './compose.ts';
import { loadModule } from './load-module.ts';
import { classEntry, entryOf } from './module-entry.ts';
import type { RuleModules } from '../../rules/index.ts';
import { ruleModuleOf, rulesIn } from './rule-exports.ts';
import { loadRuleModules, withNodeRules } from './rule-modules.ts';
import { learnPassedOn, learnStated } from './stated-secrets.ts';
import { withStateMachine } from './state-machine/entry.ts';
import { limitCalls } from './time-limit.ts';

/**
 * Extends the catalogue with the module that the scenario names, relative to `file`. The module
 * exports either `entry` (a `ProtocolEntry`), or `protocol` (a `Protocol`) with optional
 * `invariants` and `defaultOptions`. An invalid module is reported as a problem of the scenario.
 */
export async function catalogueFor(
  text: string,
  file: string,
  catalogue: Catalogue,
): Promise<Catalogue> {
  learnPassedOn(text);
  learnStated(Draft.of(text), dirname(file));
  const cluster = programsIn(text);
  if (cluster !== null) return withPrograms(cluster, dirname(file), catalogue);
  return withNodeRules(await withOwnCode(text, file, catalogue), Draft.of(text), dirname(file));
}

async function withOwnCode(text: string, file: string, catalogue: Catalogue): Promise<Catalogue> {
  const name = moduleNamedIn(text);
  if (name === null) return loadStateMachine(stateMachineIn(text), dirname(file), catalogue);
  const found = await loadEntry(name, resolve(dirname(file), name), catalogue, text);
  if (typeof found === 'string') return { ...catalogue, failures: new Map([[name, found]]) };
  return withEntry(catalogue, found);
}

async function loadStateMachine(name: string | null, folder: string, catalogue: Catalogue) {
  if (name === null) return catalogue;
  const module = await loadModule(name, resolve(folder, name));
  if (typeof module === 'string') return { ...catalogue, failures: new Map([[name, module]]) };
  limitCalls();
  return withStateMachine(catalogue, name, module);
}

/**
 * Adds a user's protocol. If a history invariant throws on its data, the error names the module.
 */
export function withEntry(catalogue: Catalogue, entry: ProtocolEntry): Catalogue {
  return {
    ...catalogue,
    protocols: new Map([...catalogue.protocols, [entry.name, entry]]),
    historyInvariants: guardedInvariants(entry.name, catalogue.historyInvariants),
  };
}

/** Bundles the programs and loads their rules. The program runtime is imported only when needed. */
async function withPrograms(
  section: ProgramsSection,
  folder: string,
  catalogue: Catalogue,
): Promise<Catalogue> {
  const { programs, always, eventually, sometimes, consistency_requirement: level } = section;
  const failed = (why: string) => ({ ...catalogue, failures: new Map([[PROGRAMS, why]]) });
  const rules: Record<string, TimedRules> = {};
  const ruleModules: RuleModules = {};
  const keys = RULE_KINDS.map((kind) => ({ kind, module: section[kind] }));
  const loaded = await loadRuleModules(keys, folder);
  for (const one of loaded) {
    const found = rulesIn(one);
    if (typeof found === 'string') return failed(found);
    // One module may hold both the rules and `describe`.
    const isRule = ([title]: [string, unknown]) =>
      title !== 'describe' || one.name !== section.describe;
    rules[one.kind] = Object.fromEntries(Object.entries(found).filter(isRule)) as TimedRules;
    ruleModules[one.kind] = ruleModuleOf(one, loaded);
  }
  const describe =
    section.describe === undefined ? undefined : await loadDescribe(section.describe, folder);
  if (typeof describe === 'string') return failed(describe);
  try {
    const { always: all = {}, eventually: last = {}, sometimes: once = {} } = rules;
    const histories = recordedHistory(level);
    const cluster = { programs, folder, always: all, eventually: last, sometimes: once, histories };
    const modules = [...new Set([always, eventually, sometimes])].filter(
      (module) => module !== undefined,
    );
    return await withCluster(
      {
        ...cluster,
        ruleModules,
        named: section.invariants,
        client: section.client,
        setup: section.setup,
        describe,
        checks: section.checks,
        compose: section.compose,
        hasPhases: hasPhases(section),
      },
      catalogue,
      modules.join(' and ') || undefined,
      section,
    );
  } catch (error) {
    if (error instanceof Error && error.name === 'BundleError') {
      return failed(error.message.replaceAll(`${resolve(folder)}${sep}`, ''));
    }
    throw error;
  }
}

/**
 * Adds programs and their rules to the catalogue. `rules` names the rules' modules in errors.
 * Throws a `BundleError` for an invalid program.
 */
export async function withCluster(
  cluster: Cluster,
  catalogue: Catalogue,
  rules = 'the rules',
  workloads: Workloads = {},
): Promise<Catalogue> {
  const { withStory } = await import('../../programs/story/index.ts');
  const entry = withStory(await clusterEntry(cluster, workloads));
  // These invariants report errors against the program themselves, so do not blame the rules.
  const invariants = entry.invariants.flatMap((one) =>
    /^(?:raft|finally|workload)\//.test(one.id) ? [one] : guardedInvariants(rules, [one], false),
  );
  const guarded = { ...entry, invariants };
  return { ...catalogue, protocols: new Map([...catalogue.protocols, [PROGRAMS, guarded]]) };
}

type Workloads = Pick<ProgramsSection, 'maelstrom' | 'adapter_workload'>;

async function clusterEntry(cluster: Cluster, workloads: Workloads): Promise<ProtocolEntry> {
  if (workloads.maelstrom !== undefined) {
    const { maelstromEntry } = await import('../../programs/maelstrom/entry.ts');
    return maelstromEntry(workloads.maelstrom, cluster);
  }
  if (workloads.adapter_workload !== undefined && hasReplicas(workloads.adapter_workload)) {
    const { replicasEntry } = await import('../../programs/replicas/entry.ts');
    return replicasEntry(workloads.adapter_workload, cluster, loadModule);
  }
  if (workloads.adapter_workload !== undefined) {
    const { adapterEntry } = await import('../../programs/maelstrom/adapter/entry.ts');
    return adapterEntry(workloads.adapter_workload, cluster, loadModule);
  }
  const { programsEntry } = await import('../../programs/cluster/index.ts');
  return programsEntry(cluster, loadModule);
}

async function loadDescribe(module: string, folder: string): Promise<Describe | string> {
  const exported = await loadModule(module, resolve(folder, module));
  if (typeof exported === 'string') return exported;
  const found = exported['describe'] ?? exported['default'];
  if (typeof found === 'function') return found as Describe;
  return `the module ${module} exports no function describe, such as (bytes) => 'Vote'`;
}

/** Rewrites the relative paths in a scenario so that it can be saved in another folder. */
export function movedText(text: string, from: string, to: string): string {
  return movedDraft(Draft.of(text), from, to).text;
}

export function movedDraft(draft: Draft, from: string, to: string): Draft {
  const cluster = programsOf(draft.source(''));
  const moved = (path: string) => writtenPath(to, resolve(from, path));
  const edits = filesIn(draft, cluster).flatMap(({ path, value }) => {
    const seen = typeof value === 'string' ? moved(value) : value.map(moved);
    return String(seen) === String(value) ? [] : [{ path, value: seen }];
  });
  return draft.with([...edits, ...movedSetup(cluster, moved)]);
}

/** The fields of a scenario that name user files, with their relative paths. */
function filesIn(draft: Draft, cluster: ProgramsSection | null) {
  if (cluster === null) {
    return ['protocol', 'state_machine', ...RULE_KINDS].flatMap((key) => {
      const value = pathAt(draft, key);
      return value === null ? [] : [{ path: [key], value }];
    });
  }
  const { programs, always, eventually, sometimes, describe, client, setup } = cluster;
  const isShort = draft.at('programs') === undefined;
  const named = Object.entries(programs).flatMap(([name, { run, next, options }]) => [
    {
      path: ['programs', name, 'options', 'bin'],
      value: z.string().catch('').parse(options['bin']),
    },
    { path: isShort ? ['program'] : ['programs', name, 'run'], value: run },
    { path: ['programs', name, 'next'], value: next },
  ]);
  const rules = Object.entries({ always, eventually, sometimes, describe, client, setup }).flatMap(
    ([name, value]) => (value === undefined ? [] : [{ path: [name], value }]),
  );
  const isRelative = (value: string | string[]) =>
    [value].flat().some((one) => MODULE_PATH.test(one));
  const bin = cluster.maelstrom && [{ path: ['maelstrom', 'bin'], value: cluster.maelstrom.bin }];
  const adapter = { path: ['workload', 'adapter'], value: cluster.adapter_workload?.adapter ?? '' };
  const files = [...(bin ?? named), ...rules, adapter].filter(({ value }) => isRelative(value));
  return [...files, ...(isShort ? [] : projectPathsIn(cluster))];
}

async function loadEntry(
  name: string,
  path: string,
  known: Catalogue,
  text: string,
): Promise<ProtocolEntry | string> {
  if (isCore(name)) return loadCore(name, path);
  const module = isClassFile(path) ? null : await loadModule(name, path);
  if (typeof module === 'string') return module;
  if (module === null || isClassModule(module)) {
    const { loadClass } = await import('../../classes/index.ts');
    return classEntry(loadClass, name, path, Draft.of(text).source('').data);
  }
  limitCalls();
  return entryOf(name, module, known);
}
