/** Simpler variants of a world: no disk latency, no random link faults, fewer actors. */
import { timed, World, type Observer, type WorldConfig } from '../../engine/index.ts';
import type { Move } from './move.ts';

/**
 * `as configured` keeps the fault timeline and random loss and duplication. `calm` removes them.
 * `doubled` removes them too, but duplicates every message.
 */
type LinkFaults = 'as configured' | 'doubled' | 'calm';

/** The properties of a world that the shrinker can simplify. */
export interface Variant {
  readonly nodes: number;
  readonly clients: number;
  readonly weather: LinkFaults;
  /** Writes are durable immediately, so there are no disk events. */
  readonly instantDisk: boolean;
}

/** The variant of a world as it was configured, from which `shrink` starts. */
export function variantOf({ nodes, clients, network, director, disk }: WorldConfig): Variant {
  const isCalm = director === null && network.lossPpm === 0 && network.duplicatePpm === 0;
  return {
    nodes,
    clients: clients?.count ?? 0,
    weather: isCalm ? 'calm' : 'as configured',
    instantDisk: disk.syncUs === 0,
  };
}

/**
 * Creates the worlds of a configuration and its variants. The number of nodes is fixed if there are
 * regions or initial logs, or if `keepNodes` is set.
 */
export function worldsOf(config: WorldConfig, keepNodes = false): MakeWorld {
  const isFixed = keepNodes || config.network.regions !== null || config.initialDurable !== null;
  return (variant, observer) =>
    isFixed && variant.nodes !== config.nodes
      ? null
      : new World(applyVariant(config, variant), timed, observer ?? null);
}

/** Applies a variant to a configuration. Each call forks the workload. */
export function applyVariant(config: WorldConfig, variant: Variant): WorldConfig {
  const { nodes, clients, instantDisk, weather: links } = variant;
  const { clients: all, director } = config;
  return {
    ...config,
    nodes,
    clients:
      all === null || clients === 0
        ? null
        : { ...all, count: clients, workload: all.workload.fork() },
    disk: instantDisk ? { ...config.disk, syncUs: 0 } : config.disk,
    network: networkIn(links, config.network),
    director: links === 'as configured' ? director : null,
  };
}

/** The simpler variants in which the same steps may work, simplest first. */
export function simplerVariants(variant: Variant, moves: readonly Move[]): readonly Variant[] {
  const { nodes, clients, instantDisk, weather: links } = variant;
  const simpler: readonly LinkFaults[] =
    links === 'calm' ? [] : links === 'doubled' ? ['calm'] : ['calm', 'doubled'];
  const variants: Variant[] = [];
  if (!instantDisk) {
    for (const fair of simpler) variants.push({ ...variant, weather: fair, instantDisk: true });
    variants.push({ ...variant, instantDisk: true });
  }
  for (const fair of simpler) variants.push({ ...variant, weather: fair });
  // Clients are numbered, so only unused ones at the end can be removed.
  const used = moves.reduce((most, { actor, from }) => Math.max(most, actor, from), -1);
  const usedClients = Math.max(0, used + 1 - nodes);
  if (usedClients < clients) variants.push({ ...variant, clients: usedClients });
  return variants;
}

function networkIn(links: LinkFaults, network: WorldConfig['network']): WorldConfig['network'] {
  if (links === 'as configured') return network;
  const doubles = links === 'doubled' && network.duplicatePpm > 0;
  return { ...network, lossPpm: 0, duplicatePpm: doubles ? 1_000_000 : 0 };
}

/** Creates a fresh, deterministic initial world, or returns null if the variant is not possible. */
export type MakeWorld = (variant: Variant, observer?: Observer) => World | null;
