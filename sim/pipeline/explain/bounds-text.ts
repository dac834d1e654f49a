/** Describes the bounds of a search's runs. */
import type { Subject } from '../../load/run/index.ts';
import { mayLie, nodeKindOf } from '../../scenario/index.ts';
import type { Search } from '../../search/index.ts';
import { formatDuration } from '../../support/values/index.ts';

/** These strategies have wider bounds of their own. */
const WIDER = ['phases', 'attack', 'reigns', 'turns', 'adversary'];

export function boundsText(subject: Subject, search: Search): string {
  const stated = Object.entries(subject.scenario.bounds ?? {}).map(([name, n]) => `${name}=${n}`);
  const usual = usualText(subject, search);
  return stated.length === 0 ? usual : `${stated.join(', ')} for all strategies; besides, ${usual}`;
}

function usualText(subject: Subject, { scope, portfolio }: Search): string {
  const { horizon, crashes, drops, duplicates, partitions, lies, operations, maxEpoch } = scope;
  const { network_assumptions: network, duration, cluster_config: cluster } = subject.scenario;
  if (scope.faults !== undefined) {
    const kinds = Object.entries(scope.faults).map(([kind, nodes]) =>
      nodes.length === cluster.nodes ? kind : `${kind} (${nodes.join(', ')})`,
    );
    const faults = kinds.length === 0 ? 'no faults' : `faults: ${kinds.join(', ')}`;
    const varies = scope.variesShape === true && kinds.length > 0;
    const others = varies ? ', but some are shorter and a few may last minutes' : '';
    return `${formatDuration(duration)} per timed run${others}; ${faults}`;
  }
  const { bounds = {} } = subject.scenario;
  const { showsRoles } = nodeKindOf(subject);
  const messages = [
    bounds.losses === undefined && `${drops} lost`,
    bounds.repeats === undefined && `${duplicates} duplicated`,
  ].filter((text) => text !== false);
  const limits = [
    `${horizon} events`,
    bounds.crashes === undefined && `${crashes} crashes`,
    messages.length > 0 && `${messages.join(' and ')} messages`,
    `${partitions} partitions`,
    mayLie(network) && `${lies} lies`,
    showsRoles && bounds.requests === undefined && `${operations} operations`,
    showsRoles &&
      bounds.epochs === undefined &&
      `epochs (terms, ballots or views) up to ${maxEpoch}`,
  ].filter((text) => text !== false);
  const names = portfolio.shares.map(({ strategy }) => strategy.name);
  const wider = WIDER.filter((name) => names.includes(name));
  if (scope.hasOnlyCommands === true && names.includes('random-walk')) wider.push('random-walk');
  const further =
    wider.length === 0 ? '' : `; these strategies may exceed that: ${wider.join(', ')}`;
  return `per run, at most ${limits.join(', ')}${further}`;
}
