/** Semantic checks that a schema cannot do: unknown names, contradictions and cluster sizes. */
import { handlersDoNotThrow, type Invariant } from '../../engine/index.ts';
import type { Catalogue, ProtocolEntry } from '../catalogue.ts';
import { checkAcceptors } from './acceptors.ts';
import { checkFaults, checkRequests, checkSteps, checkUpgrades } from './faults.ts';
import { checkChallenge } from './challenge.ts';
import { brokenRules } from './cluster-rules.ts';
import { shapeProblems, type Located, type Path } from './issues.ts';
import { resolveFaults } from '../fault-model.ts';
import { checkByzantineNodes, mayLie } from '../byzantine.ts';
import { adapterProblems } from '../adapter.ts';
import { maelstromProblems } from '../maelstrom.ts';
import { serverProblems } from './servers.ts';
import { phaseProblems } from '../phases.ts';
import { ruleProblems } from '../rules.ts';
import { checkShows } from './shows.ts';
import { checkStateMachine } from './state-machine.ts';
import { checkInitial, checkLesson } from './parts.ts';
import { regionProblem, type Names } from '../schema/nodes.ts';
import { chosenIds, knownInvariants } from '../requirements.ts';
import type { Scenario } from '../schema/scenario.ts';
import type { TimelineEntryConfig } from '../schema/faults.ts';
import type { BeatConfig } from '../schema/lesson.ts';
import { hostNames } from '../schema/programs.ts';
import { checkInHistory } from './in-history.ts';
import type { InitialNodeConfig, ScheduleStepConfig } from '../schema/schedule.ts';
import { hint } from '../suggest.ts';
import { PROGRAMS } from '../with-programs.ts';

/** The sections that match the schema. The others are absent. */
export type Sections = Partial<Scenario>;

/** The items of lists and mappings that match the schema. An invalid list item is null. */
export interface Parts {
  readonly faults: readonly (TimelineEntryConfig | null)[];
  readonly schedule: readonly (ScheduleStepConfig | null)[];
  readonly initial: ReadonlyMap<string, InitialNodeConfig>;
  readonly beats: readonly (BeatConfig | null)[];
}

/** Returns all semantic problems of the well-formed sections. `raw` is the data as written. */
export function checkMeaning(
  raw: Record<string, unknown>,
  sections: Sections,
  parts: Parts,
  catalogue: Catalogue,
): Located[] {
  const problems = [
    ...checkCluster(raw, sections),
    ...checkPrograms(sections),
    ...checkBounds(sections),
    ...phaseProblems(raw, sections.programs ?? {}),
    ...serverProblems(sections.programs ?? {}),
    ...checkMachine(raw, sections),
    ...maelstromProblems(raw, sections.maelstrom),
    ...adapterProblems(raw, sections.programs, sections.adapter_workload),
    ...ruleProblems(catalogue),
    ...checkStateMachine(raw, sections, catalogue),
    ...checkByzantineNodes({ sections, ...parts }),
    ...checkProtocol(raw, sections, catalogue),
  ];
  const cluster = sections.cluster_config;
  if (cluster === undefined) return problems;
  const names: Names = {
    nodes: cluster.nodes,
    hosts: sections.programs && hostNames(sections.programs),
    regions: cluster.regions ?? [],
    clients: sections.workload?.clients ?? 0,
  };
  const entry = catalogue.protocols.get(sections.protocol ?? '');
  return problems.concat(
    checkRegions(sections, names),
    checkInitial(parts.initial, names),
    checkAcceptors(sections, entry, names),
    checkFaults(raw, parts.faults, names, sections.duration),
    checkFaultModel(sections, cluster.nodes, entry),
    checkSteps(raw, parts.schedule, names),
    checkRequests(parts, entry, names, sections.options),
    checkInHistory(parts, sections.workload, entry),
    checkUpgrades(parts, entry, sections.random_faults?.kinds ?? []),
    checkShows(sections.shows, entry, names),
    checkLesson(raw['lesson'], parts.beats, names),
    checkChallenge(raw['lesson'], cluster.nodes, entry),
  );
}

function checkFaultModel(sections: Sections, nodes: number, entry?: ProtocolEntry): Located[] {
  const { allowed_faults: stated, programs } = sections;
  if (stated === undefined) return [];
  const clients = sections.workload?.clients;
  const cluster = { programs, nodes, versions: entry?.create([]).versions, clients };
  return resolveFaults(stated, cluster, ['allowed_faults']).problems;
}

/** Programs decide the protocol and the nodes. A shrunk scenario may keep only the first nodes. */
function checkPrograms(sections: Sections): Located[] {
  const { programs, protocol, cluster_config: cluster } = sections;
  if (programs === undefined) return [];
  if (protocol !== undefined && protocol !== PROGRAMS) {
    return [at(['protocol'], 'a scenario runs either a protocol or programs: remove one of them')];
  }
  const { length } = hostNames(programs);
  if (cluster === undefined || cluster.nodes <= length) return [];
  const message =
    `each copy of a program is one node, which makes ${length}, not ${cluster.nodes}: remove ` +
    'nodes, and set the number of copies with programs: { app: { run: ./app.ts, count: 3 } }';
  return [at(['cluster_config', 'nodes'], message)];
}

function checkBounds({ bounds, programs, network_assumptions: network }: Sections): Located[] {
  if (bounds === undefined) return [];
  if (programs !== undefined) {
    return [at(['bounds'], 'bounds apply to protocols only: limit programs with `faults`')];
  }
  if (bounds.repeats === undefined || (network?.duplicate ?? 0) === 0) return [];
  const message =
    'network_assumptions.duplicate repeats any number of messages: remove one of them';
  return [at(['bounds', 'repeats'], message)];
}

function checkMachine(raw: Record<string, unknown>, { machine, programs }: Sections): Located[] {
  if (machine === undefined) return [];
  if (raw['programs'] === undefined && raw['maelstrom'] === undefined) {
    return [at(['machine'], '`machine` applies to programs only: remove it')];
  }
  if (typeof machine === 'string' || programs === undefined) return [];
  const hosts = hostNames(programs);
  return Object.entries(machine).flatMap(([name, setting]) =>
    Object.keys(typeof setting === 'object' ? setting : {})
      .filter((host) => !hosts.includes(host))
      .map((host) =>
        at(['machine', name, host], `there is no host "${host}"${hint(host, hosts, 'there are')}`),
      ),
  );
}

function checkCluster(raw: Record<string, unknown>, sections: Sections): Located[] {
  const { cluster_config: cluster, network_assumptions: network } = sections;
  if (cluster === undefined || sections.beyond_tolerance === true) return [];
  const { nodes, failure_tolerance: failures } = cluster;
  if (failures === undefined) return [];
  const written = typeof raw['cluster_config'] === 'object';
  const path = written ? ['cluster_config', 'failure_tolerance'] : [];
  return brokenRules({ nodes, failures, byzantine: network !== undefined && mayLie(network) }).map(
    ({ sentence }) => ({
      path,
      at: 'value',
      message: `${sentence}; if this is intended, set beyond_tolerance: true`,
    }),
  );
}

function checkProtocol(
  raw: Record<string, unknown>,
  sections: Sections,
  catalogue: Catalogue,
): Located[] {
  const { protocol: name } = sections;
  if (name === undefined) return [];
  const entry = catalogue.protocols.get(name);
  if (entry === undefined) {
    const known = [...catalogue.protocols.keys()];
    const why = catalogue.failures?.get(name);
    // Programs with a mistake are not loaded, and that mistake has its own message.
    const hasBadPrograms = raw['programs'] !== undefined && sections.programs === undefined;
    if (name === PROGRAMS && why === undefined && hasBadPrograms) return [];
    const message = why ?? `there is no protocol "${name}"${hint(name, known, 'there are')}`;
    return [at(['protocol'], message)];
  }
  const options = raw['options'];
  const shape =
    sections.options === undefined || options === undefined
      ? []
      : shapeProblems(entry.optionsSchema.strict(), options, ['options']);
  const hasPrograms = sections.programs !== undefined && sections.maelstrom === undefined;
  const clients =
    hasPrograms || (entry.create([]).client === undefined && catalogue.defaultClient === null)
      ? (sections.workload?.clients ?? 0)
      : 0;
  const noClients = at(
    ['workload', 'clients'],
    hasPrograms
      ? 'a workload does not apply to programs: write a client program that calls `operation`'
      : `${name} has no clients: remove the workload`,
  );
  return [
    ...shape,
    ...(shape.length > 0 ? [] : checkOptions(sections, entry)),
    ...(clients > 0 ? [noClients] : []),
    ...checkMutants(sections, entry),
    ...checkInvariants(sections, entry, catalogue),
    ...(sections.initial !== undefined && !entry.initialDurable && !entry.initialAcceptors
      ? [at(['initial'], `${name} does not support initial disk contents`, 'key')]
      : []),
  ];
}

function checkOptions(sections: Sections, entry: ProtocolEntry): Located[] {
  const { options, cluster_config: cluster, beyond_tolerance: isBeyond = false } = sections;
  if (options === undefined || cluster === undefined) return [];
  const problems = entry.optionProblems?.(options, cluster.nodes, isBeyond) ?? [];
  return problems.map(({ option, message }) => at(['options', option], message));
}

function checkMutants(sections: Sections, entry: ProtocolEntry): Located[] {
  const { mutants = [], cluster_config: cluster } = sections;
  const known = entry.mutants.map(({ id }) => id);
  return mutants.flatMap((id, i): Located[] => {
    const path = ['mutants', i];
    const mutant = entry.mutants.find((candidate) => candidate.id === id);
    if (mutant === undefined) {
      const which = hint(id, known, `mutants of ${entry.name}`);
      return [at(path, `${entry.name} has no mutant "${id}"${which}`)];
    }
    if (mutants.indexOf(id) < i) return [at(path, `the mutant ${id} is listed twice`)];
    const nodes = cluster?.nodes ?? mutant.minNodes;
    if (nodes >= mutant.minNodes) return [];
    const message =
      `${id} needs at least ${mutant.minNodes} nodes, found ${nodes}: ` +
      'its bug has no effect in a smaller cluster';
    return [at(path, message)];
  });
}

function checkInvariants(
  sections: Sections,
  entry: ProtocolEntry,
  catalogue: Catalogue,
): Located[] {
  const known = knownInvariants(entry, catalogue).map(({ id }) => id);
  const chosen = chosenIds(sections, entry, catalogue);
  const unknown = (id: string): string | null =>
    known.includes(id) ? null : `there is no invariant "${id}" for ${entry.name}${hint(id, known)}`;
  // A scenario that a test has saved may name rules that only the test has.
  const isInTest = (id: string): boolean =>
    (sections.test?.rules.length ?? 0) > 0 && id.startsWith('always/');
  const lists = ['invariants', 'skip', 'early_warnings', 'independent_of_time'] as const;
  const problems = lists.flatMap((key) =>
    (sections[key] ?? []).flatMap((id, i) => {
      const message = key !== 'invariants' && isInTest(id) ? null : unknown(id);
      return message === null ? [] : [at([key, i], message)];
    }),
  );
  problems.push(...checkKnown(sections, knownInvariants(entry, catalogue), unknown));
  // These check nothing unless the code reports something.
  const onDemand = entry.invariants.filter(({ isOnDemand }) => isOnDemand).map(({ id }) => id);
  const isOptional = (id: string): boolean =>
    onDemand.includes(id) && sections.invariants?.includes(id) !== true;
  if (sections.skip !== undefined && chosen.every(isOptional)) {
    problems.push(at(['skip'], 'nothing is left to check: skip fewer invariants'));
  }
  const { expect } = sections;
  if (typeof expect !== 'object') return problems;
  const expected = Object.keys(expect).flatMap((id) => {
    const remedy = sections.skip?.includes(id) ? 'remove it from skip' : 'add it to invariants';
    const message = unknown(id) ?? (chosen.includes(id) ? null : `${id} is not checked: ${remedy}`);
    return message === null ? [] : [at(['expect', id], message, 'key')];
  });
  return [...problems, ...expected];
}

/** `unknown` says why an id is that of no invariant. */
function checkKnown(
  { known = [], test }: Sections,
  invariants: readonly Invariant[],
  unknown: (id: string) => string | null,
): Located[] {
  return known.flatMap((entry, i) => {
    const { invariant: id } = entry;
    const problems: Located[] = [];
    if (entry.key === undefined && entry.message === undefined) {
      const remedy = 'add the key that its report prints, or a part of its message';
      problems.push(at(['known', i], `this entry would accept every failure of ${id}: ${remedy}`));
    }
    const mayBeInTest = test !== undefined && /^(?:always|eventually|finally)\//.test(id);
    if (mayBeInTest) return problems;
    const why = id === handlersDoNotThrow.id ? null : unknown(id);
    const canContinue = invariants.some((one) => one.id === id && one.canContinue === true);
    if (why !== null) problems.push(at(['known', i, 'invariant'], why));
    else if (entry.continue === true && !canContinue) {
      const message = `a run cannot go on after a violation of ${id}: remove continue`;
      problems.push(at(['known', i, 'continue'], message));
    }
    return problems;
  });
}

function checkRegions(sections: Sections, names: Names): Located[] {
  const { regions } = names;
  const tooMany =
    regions.length > names.nodes
      ? [
          at(
            ['cluster_config', 'regions'],
            `there are more regions (${regions.length}) than nodes (${names.nodes})`,
          ),
        ]
      : [];
  const matrix = sections.network_assumptions?.region_latency_ms ?? {};
  const path = ['network_assumptions', 'region_latency_ms'];
  const unknown = Object.entries(matrix).flatMap(([from, row]) => [
    ...named(from, [...path, from]),
    ...Object.keys(row).flatMap((to) => named(to, [...path, from, to])),
  ]);
  return [...tooMany, ...unknown];

  function named(region: string, where: Path): Located[] {
    const message = regionProblem(region, regions);
    return message === null ? [] : [at(where, message, 'key')];
  }
}

function at(path: Path, message: string, which: 'key' | 'value' = 'value'): Located {
  return { path, at: which, message };
}
