/** The faults of a test of programs that names none. */
import type { FaultName } from '../faults/index.ts';
import { databaseOf, REPLICA } from './adapter.ts';
import type { StatedFaults } from './fault-model.ts';
import { hasReplicas, type AdapterWorkload } from './schema/adapter.ts';
import type { ProgramsConfig } from './schema/programs.ts';

/** Every system in production meets these. */
export const USUAL_FAULTS: readonly FaultName[] = [
  'crash',
  'kill',
  'partition',
  'break',
  'delay',
  'pause',
  'clock',
];

/** On TCP these only delay bytes, or do nothing. */
const DATAGRAM_FAULTS: readonly FaultName[] = ['loss', 'duplicate', 'reorder'];

export function usualKindsOf(maySendDatagrams: boolean): FaultName[] {
  return [...USUAL_FAULTS, ...(maySendDatagrams ? DATAGRAM_FAULTS : [])];
}

export function usualFaultsOf(
  programs: ProgramsConfig,
  workload?: AdapterWorkload,
  maySendDatagrams = false,
): StatedFaults {
  if (workload === undefined || !hasReplicas(workload)) return usualKindsOf(maySendDatagrams);
  const ofDatagrams = maySendDatagrams ? DATAGRAM_FAULTS : [];
  const durable = durableIn(programs, workload);
  // A phone kills an application far more often than it loses power. A wrong clock would blame
  // every library that orders edits by time, and a blackhole every one without a heartbeat.
  return {
    break: [REPLICA],
    'one-sided-break': [REPLICA],
    stall: [REPLICA],
    partition: [REPLICA],
    pause: [REPLICA],
    kill: [REPLICA, ...durable],
    ...(durable.length > 0 && { crash: durable }),
    ...Object.fromEntries(ofDatagrams.map((kind) => [kind, [REPLICA]])),
  };
}

/** The programs that may keep their data in memory, so that no fault restarts them unasked. */
export function volatileIn(programs: ProgramsConfig, workload?: AdapterWorkload): string[] {
  if (workload === undefined || !hasReplicas(workload)) return [];
  const restartable = [REPLICA, ...durableIn(programs, workload)];
  return Object.keys(programs).filter((name) => !restartable.includes(name));
}

function durableIn(programs: ProgramsConfig, workload: AdapterWorkload): string[] {
  const server = databaseOf(programs, workload);
  return workload.durable === true && server !== undefined ? [server] : [];
}
