/** What every drawn fault passes through, whichever strategy or plan has drawn it. */
import type { WorldConfig } from '../engine/index.ts';
import type { Fault } from './fault.ts';
import { MOST_CLOCK_ERROR_US } from './kinds/clocks.ts';
import type { TimedFault } from './kinds/row.ts';

/** What the nodes of a test mean for its drawn faults. */
export interface DrawLimits {
  /** See `Protocol.driftBoundPpm`. */
  readonly driftBoundPpm?: number | null;
  /** Loss and delay also hit the links between their node and the workload's clients. */
  readonly hitsClients?: boolean;
}

type Nodes = Pick<WorldConfig, 'protocol' | 'options' | 'hosts'>;

/** The clients of programs are spared, as Maelstrom's are. */
export function limitsOf(nodes: Nodes, hasClients: boolean): DrawLimits {
  return {
    driftBoundPpm: nodes.protocol.driftBoundPpm?.(nodes.options) ?? null,
    hitsClients: hasClients && nodes.hosts === undefined,
  };
}

/** The entries that a run may have after its `earlier` ones, in the form that they take there. */
export function withinLimits(
  entries: readonly TimedFault[],
  limits: DrawLimits = {},
  earlier: readonly TimedFault[] = [],
): TimedFault[] {
  const all = [...earlier];
  for (const entry of entries) {
    if (isLoss(entry) && all.some(isLoss)) continue;
    if (addsUpTooFar(entry, all)) continue;
    const fault = limitedFault(entry.fault, limits);
    all.push(fault === entry.fault ? entry : { ...entry, fault });
  }
  return all.slice(earlier.length);
}

/** A drift is as large as its bound, because a smaller one would test less. */
export function limitedFault<F extends Fault>(fault: F, limits: DrawLimits): F {
  const { driftBoundPpm = null, hitsClients = false } = limits;
  if (fault.kind === 'clock-drift' && driftBoundPpm !== null)
    return { ...fault, ppm: Math.sign(fault.ppm) * driftBoundPpm };
  return hitsClients && reachesClients(fault.kind) ? { ...fault, clients: true } : fault;
}

/** A protocol must detect the retries that these cause. No drawn fault repeats a request. */
export function reachesClients(kind: string): boolean {
  return kind === 'loss' || kind === 'delay';
}

/** A run loses at most one machine or disk, because no system keeps its data without all copies. */
function isLoss({ fault }: TimedFault): boolean {
  return ['destroy', 'wipe', 'corrupt'].includes(fault.kind);
}

/**
 * Whether a jump of `clock` and those that it overlaps would leave that kind's bound. A jump in the
 * other direction does not make up for it, because a shrink may remove that one.
 */
function addsUpTooFar(entry: TimedFault, others: readonly TimedFault[]): boolean {
  const { fault } = entry;
  if (fault.kind !== 'clock-step' || Math.abs(fault.byUs) > MOST_CLOCK_ERROR_US) return false;
  let errorUs = fault.byUs;
  for (const { fault: other } of others.filter((one) => overlap(one, entry))) {
    if (other.kind !== 'clock-step' || Math.sign(other.byUs) !== Math.sign(fault.byUs)) continue;
    if (other.nodes.some((node) => fault.nodes.includes(node))) errorUs += other.byUs;
  }
  return Math.abs(errorUs) > MOST_CLOCK_ERROR_US;
}

/** At the same time, a start comes before an end. */
function overlap(one: TimedFault, other: TimedFault): boolean {
  const endOf = ({ atUs, forUs = Infinity }: TimedFault): number => atUs + forUs;
  return one.atUs <= endOf(other) && other.atUs <= endOf(one);
}
