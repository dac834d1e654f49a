/** The Byzantine nodes of a scenario: the named ones, plus random ones up to a total of f. */
import { PROGRESS_AFTER_LIES } from '../progress/index.ts';
import { isByzantineGroup } from '../support/values/index.ts';
import type { TimelineEntryConfig } from './schema/faults.ts';
import type { Located, Path } from './check/issues.ts';
import { plainNodeProblem } from './schema/nodes.ts';
import { hostNames } from './schema/programs.ts';
import type { Scenario } from './schema/scenario.ts';
import type { ScheduleStepConfig } from './schema/schedule.ts';

type Item = TimelineEntryConfig | ScheduleStepConfig | null;

/** The parts of a scenario that could be parsed. */
interface Written {
  readonly sections: Partial<Scenario>;
  readonly faults: readonly Item[];
  readonly schedule: readonly Item[];
}

const KINDS = ['byzantine', 'lie', 'amnesia', 'twin'] as const;

interface NamedNode {
  readonly name: string;
  readonly path: Path;
}

/** The number of Byzantine nodes allowed: f, or the largest f with 3f+1 ≤ nodes. */
function toleratedByzantineNodes({
  nodes,
  failure_tolerance: failures,
}: Scenario['cluster_config']): number {
  return failures ?? Math.floor((nodes - 1) / 3);
}

/** Whether the scenario allows Byzantine nodes. */
export function mayLie({ byzantine }: Scenario['network_assumptions']): boolean {
  return byzantine !== false;
}

/**
 * Returns the nodes that are Byzantine by name, and in `drawn` how many to choose at random: f,
 * unless a list or the timeline names the nodes.
 */
export function liarsIn(scenario: Scenario): {
  readonly named: readonly string[];
  readonly drawn: number;
} {
  const { faults, schedule, network_assumptions: network } = scenario;
  const { byzantine } = network;
  if (byzantine === false) return { named: [], drawn: 0 };
  const all = namedByzantineNodes({ sections: scenario, faults, schedule }).map(({ name }) => name);
  const listed = byzantine === true ? [] : byzantine;
  const named = [...new Set([...listed, ...all.filter((name) => /^n\d+$/.test(name))])];
  const inTimeline = faults.flatMap(({ byzantine: nodes = [] }) => nodes);
  const isDrawn =
    byzantine === true && (inTimeline.length === 0 || inTimeline.some(isByzantineGroup));
  return { named, drawn: isDrawn ? toleratedByzantineNodes(scenario.cluster_config) : 0 };
}

/** Whether Byzantine nodes misbehave at random times and in random ways. */
export function hasRandomByzantineFaults(scenario: Scenario): boolean {
  const { faults, schedule, random_faults: random, network_assumptions: network } = scenario;
  if (random?.kinds.includes('liars') === true) return true;
  if (network.byzantine !== true || network.random_lies === false) return false;
  // This check needs the lies to end, so it leaves them to the search.
  if (scenario.invariants?.includes(PROGRESS_AFTER_LIES)) return false;
  return namedByzantineNodes({ sections: scenario, faults, schedule }).length === 0;
}

/** Byzantine faults must be enabled, and must not involve more nodes than are tolerated. */
export function checkByzantineNodes(written: Written): Located[] {
  const { sections, faults, schedule } = written;
  const { cluster_config: cluster, network_assumptions: network } = sections;
  const beside = [...misplaced(faults, 'faults'), ...misplaced(schedule, 'schedule')];
  const { byzantine = false } = network ?? {};
  const listed = Array.isArray(byzantine)
    ? byzantine.map((name, i) => ({ name, path: ['network_assumptions', 'byzantine', i] }))
    : [];
  const named = [...listed, ...namedByzantineNodes(written)];
  const random = sections.random_faults?.kinds.indexOf('liars') ?? -1;
  const places = [
    ...named.map(({ path }) => path),
    ...(random < 0 ? [] : [['random_faults', 'kinds', random]]),
  ];
  const [first] = places;
  if (network !== undefined && !mayLie(network) && first !== undefined) {
    const message = 'Byzantine faults require network_assumptions: { byzantine: true }';
    return [...beside, { path: first, at: 'value', message }];
  }
  if (cluster === undefined) return beside;
  const hosts = sections.programs && hostNames(sections.programs);
  const numbered = { nodes: cluster.nodes, regions: [], clients: 0 };
  // Stored traces of programs may list n1. No node lies then, which is inconclusive.
  const isNumbered = listed.every(({ name }) => plainNodeProblem(name, numbered) === null);
  for (const { name, path } of isNumbered ? [] : listed) {
    const message = plainNodeProblem(name, { ...numbered, hosts });
    if (message !== null) beside.push({ path, at: 'value', message });
  }
  if (sections.beyond_tolerance === true) return beside;
  const tolerated = toleratedByzantineNodes(cluster);
  const seen = new Set<string>();
  for (const { name, path } of named) {
    if (!isByzantineGroup(name)) seen.add(name);
    if (seen.size <= tolerated) continue;
    const message =
      `${seen.size} nodes are Byzantine (${[...seen].join(', ')}), but ${cluster.nodes} nodes ` +
      `tolerate ${tolerated} (f); if this is intended, set beyond_tolerance: true`;
    return [...beside, { path, at: 'value', message }];
  }
  return beside;
}

/** `behaviours` and `probability` are valid only together with `byzantine`. */
function misplaced(items: readonly Item[], section: string): Located[] {
  return items.flatMap((item, i) => {
    if (item === null || typeof item === 'string' || item.byzantine !== undefined) return [];
    return (['behaviours', 'probability'] as const).flatMap((key): Located[] => {
      const message = `${key} is valid only with byzantine`;
      return item[key] === undefined ? [] : [{ path: [section, i, key], at: 'key', message }];
    });
  });
}

function namedByzantineNodes({ faults, schedule }: Written): NamedNode[] {
  const inSection = (items: readonly Item[], section: string) =>
    items.flatMap((item, i) => {
      if (item === null || typeof item === 'string') return [];
      return KINDS.flatMap((kind): NamedNode[] => {
        const value = item[kind];
        const path = [section, i, kind];
        if (value === undefined) return [];
        if (Array.isArray(value)) return value.map((name) => ({ name, path }));
        // The sender of a message: n2<-n1 AppendEntries.
        const sender = /<-(n\d+)\b/.exec((value as { message: string }).message)?.[1];
        return sender === undefined ? [] : [{ name: sender, path: [...path, 'message'] }];
      });
    });
  return [...inSection(faults, 'faults'), ...inSection(schedule, 'schedule')];
}
