/** Warns of each stated setting that had no effect on the runs. */
import { hasFact, namesIn, type Tally } from '../engine/index.ts';
import { availabilityLimits, isMadeFor } from '../advisor/index.ts';
import { familyOf } from '../faults/index.ts';
import { factsOf, hasOnlyOutages, networkAssumptions, type Scenario } from '../scenario/index.ts';
import { catalogue, lacksOf } from '../load/registry/index.ts';
import { unusedKeys, writeInline, type KindOfNodes, type UnusedKey } from '../scenario/index.ts';
import { printable } from '../support/values/index.ts';
import { askedFor, askedUnlessUnlucky } from './asked.ts';
import { hitsIn } from './injected.ts';
import { featuresOf } from './features.ts';
import { unsoughtShows } from './shows.ts';
import { shortTimeoutWarnings } from './timeouts.ts';
import { described, reason, type Reason } from '../reasons/index.ts';

const EMPTY_TIMELINE =
  'in a scenario, `faults: []` is an empty timeline, so the search injected the default faults; ' +
  'delete the key to keep them, or write `faults: {}` for none';

/** Without a tally, only those that no run can use. */
export function unusedSettings(scenario: Scenario, tally?: Readonly<Tally>): Reason[] {
  const { problem_type: problem, protocol, advised, skip = [] } = scenario;
  const { consistency_requirement: level, cluster_config: cluster } = scenario;
  const { partition_probability: probability, shape, spread } = scenario.network_assumptions;
  const { failure_tolerance: failures = 0 } = cluster;
  const lacks = (...families: readonly unknown[]) =>
    tally !== undefined &&
    !Object.keys(hitsIn(tally)).some((kind) => families.includes(familyOf(kind)));
  const found: Reason[] = unusedKeyWarnings(scenario);
  found.push(...toleranceOfPbft(scenario), ...doubtfulOptions(scenario));
  const names = namesIn(tally ?? {}, 'rule-ignored').map(printable);
  if (names.length > 0) found.push(reason('rule-ignored', { names }));
  if (tally?.searched !== undefined) found.push(...unsoughtShows(scenario));
  if (tally?.searched !== undefined && scenario.hasEmptyTimeline)
    found.push(described('timeline-empty', EMPTY_TIMELINE));
  if (level !== undefined && skip.some((id) => id.endsWith(`/${level}`)))
    found.push(reason('requirement-skipped', { level }));
  if (problem !== undefined && advised === undefined && !isMadeFor(protocol, problem))
    found.push(reason('problem-type-unused', { problem, protocol }));
  const uncovered = scenario.outages?.uncovered_regions ?? [];
  if (tally !== undefined)
    found.push(...unusedOutages(scenario, tally), ...unmetTolerance(scenario, tally));
  if (uncovered.length > 0)
    found.push(reason('region-not-tolerated', { regions: uncovered.map(printable) }));
  else if (cluster.regions !== undefined && !usesRegions(scenario))
    found.push(reason('regions-unused', {}));
  // Next to a problem, the tolerance is a requirement. Elsewhere it only checks the cluster's size.
  if (problem !== undefined && failures > 0 && lacks('nodes', 'liars')) {
    const asked = askedUnlessUnlucky(tally ?? {}, ['failure_tolerance']);
    found.push(reason('tolerance-unused', { failures, ...asked }, featuresOf(scenario, tally)));
  }
  if (probability > 0 && (cluster.nodes === 1 || lacks('partitions'))) {
    const features = { ...featuresOf(scenario, tally ?? {}), certainPartitions: probability === 1 };
    const keys = ['partition_probability'];
    const asked = cluster.nodes === 1 ? askedFor(keys) : askedUnlessUnlucky(tally ?? {}, keys);
    found.push(reason('partitions-unused', { probability, ...asked }, features));
  }
  if (!['uniform', 'normal'].includes(shape) && spread !== networkAssumptions.parse({}).spread)
    found.push(reason('spread-unused', { shape }));
  return found;
}

/** Warns of mutants and options that no run could show. An exhaustive search has no tally. */
export function unmetNeeds(scenario: Scenario, tally?: Readonly<Tally>): Reason[] {
  const runs = {
    areTuned: tally?.searched !== undefined,
    lackNodeFaults:
      tally !== undefined && !Object.keys(hitsIn(tally)).some((kind) => familyOf(kind) === 'nodes'),
  };
  return lacksOf(scenario, runs).map(({ name, keys }) => {
    const texts = Object.entries(keys).map(
      ([key, value]) => `\`${writeInline({ [key]: value })}\``,
    );
    // An option may only describe the system, but a mutant is there to be seen.
    const asked = askedFor(name.startsWith('options.') ? [] : [name]);
    return reason('needs-unmet', { name, keys: texts, ...asked });
  });
}

const NODES: Readonly<Record<KindOfNodes, string>> = {
  'built-in': 'a built-in protocol',
  module: 'your own protocol or class',
  class: 'a class',
  compiled: 'a WebAssembly module',
  programs: 'programs',
  adapter: 'programs with an adapter',
  maelstrom: 'Maelstrom nodes',
};

export function unusedKeyWarnings(scenario: Scenario): Reason[] {
  const { retired = [] } = scenario;
  return [
    ...retired.map(({ key, since }) => ({ key, where: `since version ${since}` })),
    ...unusedKeys(scenario).map((unused) => ({ key: unused.key, where: whereUnused(unused) })),
  ].map((data) => reason('key-unused', data));
}

function whereUnused(unused: UnusedKey): string {
  if ('kind' in unused) return `on ${NODES[unused.kind]}`;
  return 'without' in unused ? `without \`${unused.without}\`` : `beside \`${unused.beside}\``;
}

function doubtfulOptions(scenario: Scenario): Reason[] {
  const entry = catalogue.protocols.get(scenario.protocol);
  const problems = entry?.optionWarnings?.(scenario.options, factsOf(scenario)) ?? [];
  const doubted = problems.map(({ option }) => option);
  return [
    ...problems.map(({ option, message }) => reason('option-doubtful', { option, why: message })),
    ...shortTimeoutWarnings(scenario, doubted),
  ];
}

/** Only some runs of a search last until the outages. */
function unusedOutages(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  if (!hasOnlyOutages(scenario)) return [];
  const groups = scenario.faults.flatMap(({ crash = [] }, i) =>
    hasFact(tally, 'entry', i) ? [] : crash,
  );
  if (groups.length === 0) return [];
  return [reason('outages-unused', { groups: groups.map(printable) }, featuresOf(scenario, tally))];
}

/** Without Byzantine nodes a file needs only 2f + 1 nodes, but PBFT's quorums stay the same. */
function toleranceOfPbft(scenario: Scenario): Reason[] {
  if (scenario.protocol !== 'pbft' || scenario.beyond_tolerance) return [];
  const { nodes, failure_tolerance: failures = 0 } = scenario.cluster_config;
  // A quorum is two thirds of the nodes, rounded up.
  const tolerated = Math.floor(nodes / 3);
  if (failures <= tolerated) return [];
  return [reason('tolerance-too-high', { nodes, failures, tolerated, needed: 3 * failures + 1 })];
}

/** A file with its own faults or options does not get the advised replicas. */
const SINGLE_OWNERS = {
  cause: 'this file runs each range on one node, although the advice is to replicate it',
  alternative: 'name the Raft groups of the ranges in `options.groups`',
};

function unmetTolerance(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const { advised, protocol, cluster_config: cluster } = scenario;
  const { failure_tolerance: failures = 0 } = cluster;
  const mustTolerate = failures > 0 || hasOnlyOutages(scenario);
  if (advised !== undefined && protocol === 'range-partitioning' && mustTolerate)
    return [reason('unavailable-by-design', SINGLE_OWNERS)];
  if (!hasOnlyOutages(scenario)) return [];
  // Whether such a design keeps serving depends on which nodes the outage happens to hit.
  const limit = availabilityLimits.get(advised ?? '');
  if (limit !== undefined) {
    const { cause, alternative } = limit;
    return [reason('unavailable-by-design', { cause, alternative })];
  }
  // A search adds faults and delays, so its rates say nothing about the outages.
  if (tally.searched !== undefined) return [];
  const groups = scenario.faults.flatMap(({ crash = [] }, i) =>
    hasFact(tally, 'outage-unserved', i) ? crash : [],
  );
  return groups.length === 0
    ? []
    : [reason('unavailable-in-outage', { groups: groups.map(printable) })];
}

function usesRegions({ network_assumptions: network, faults, schedule }: Scenario): boolean {
  if (network.region_latency_ms !== undefined) return true;
  return JSON.stringify([faults, schedule]).includes('{region:');
}
