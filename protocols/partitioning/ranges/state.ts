/** A node's state: its ranges, the requests that it is routing, and its cached routes. */
import type { NodeId, Plain, Request } from '../../../sim/engine/index.ts';
import { Machine, type Group, type HostState } from '../../common/index.ts';
import type { RangeEffects } from './messages.ts';
import type { RangeOptions } from './options.ts';
import { endOf, initialRoutes, type Change, type Routes } from './routes.ts';

/**
 * - `serving`: the range answers requests.
 * - `changing`: it has stopped answering while its owner changes the directory.
 * - `incoming`: it has been received, but the directory may not name this node yet.
 */
type Phase = 'serving' | 'changing' | 'incoming';

/** A range of keys that this node stores. */
export interface Held {
  /** The first key of the range. */
  start: string;
  /** The exclusive end key, or null if the range is unbounded. */
  end: string | null;
  epoch: number;
  phase: Phase;
  /** The pending change, in the phase `changing`. */
  change: Change | null;
  machine: Machine;
}

/** One range's answer to a scan. Only a mutant omits `end`. */
export interface Part {
  readonly start: string;
  readonly end?: string | null;
  readonly value: Plain;
}

/** A request that this node routes. */
export interface Routed {
  readonly request: Request;
  /** For a scan, the ranges' answers so far. */
  parts: Part[];
  /** How many timer ticks the request has waited. */
  ticks: number;
}

export interface RangeState extends HostState {
  // Persisted, along with the directory group's state.
  held: Held[];

  // Volatile.
  /** The cached copy of the directory, or null if there is none. */
  routes: Routes | null;
  routed: Routed[];
  /** Whether the tick timer is running. */
  ticks: boolean;
  /** Whether the directory has been asked for the routes and has not answered. */
  looksUp: boolean;
  /** Ranges whose transfer the next owner has confirmed, by start. */
  confirmed: string[];
  /** Operations since the last report, per range and per key. */
  counts: { start: string; operations: number; keys: Record<string, number> }[];
  /** The number of operations that other nodes have last reported. */
  loads: { node: NodeId; operations: number }[];

  readonly nodes: readonly NodeId[];
  readonly options: RangeOptions;
}

const DIRECTORY = 'directory';

/** The directory is the first embedded group. */
export function groupsOf({
  directory,
  inner,
  groups = [],
}: RangeOptions): readonly [Group, ...Group[]] {
  return [{ name: DIRECTORY, members: directory, options: inner }, ...groups];
}

export function firstRoutes(
  { boundaries, owners }: RangeOptions,
  nodes: readonly NodeId[],
): Routes {
  return initialRoutes(boundaries, owners ?? nodes);
}

/** A node's initial ranges. */
export function firstHeld(
  options: RangeOptions,
  effects: Pick<RangeEffects, 'self' | 'nodes'>,
): Held[] {
  const routes = firstRoutes(options, effects.nodes);
  const { deduplicate, dedupWindowMs } = options;
  return routes
    .filter(({ owner }) => owner === effects.self)
    .map(({ start, epoch }) => ({
      start,
      end: endOf(routes, start),
      epoch,
      phase: 'serving',
      change: null,
      machine: Machine.empty({ deduplicate, dedupWindowMs }),
    }));
}

export function heldAt(state: RangeState, start: string): Held | undefined {
  return state.held.find((one) => one.start === start);
}

/** Keeps the timer running while a request or a range change is pending. */
export function ensureTickTimer(state: RangeState, effects: RangeEffects): void {
  const waits = state.routed.length > 0 || state.held.some(({ phase }) => phase !== 'serving');
  if (state.ticks || !waits) return;
  state.ticks = true;
  effects.setTimer('tick', state.options.resendMs, state.options.resendMs);
}
