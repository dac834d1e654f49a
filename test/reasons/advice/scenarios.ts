/** The scenarios that several rows share. */
import { RAFT } from '../example.ts';

/** The manual's example of a timeout that is too short. */
export const SHORT_TIMEOUT = {
  protocol: 'raft',
  cluster_config: { nodes: 4, failure_tolerance: 1 },
  network_assumptions: { latency_ms: 100 },
  options: { election_timeout_ms: [150, 300] },
  workload: { clients: 3 },
  duration: '3s',
};

/** No election timer fires within its duration. */
export const SLOW_NETWORK = {
  ...RAFT,
  network_assumptions: { latency_ms: 500 },
  workload: { clients: 1 },
};

export const STOPPING = { ...RAFT, schedule: ['run 10ms'], after_schedule: 'stop' };
export const WITHOUT_FAULTS = { ...RAFT, allowed_faults: [] };

export const IDLE_PBFT = {
  protocol: 'pbft',
  cluster_config: { nodes: 4 },
  network_assumptions: { byzantine: true },
  workload: { clients: 0 },
};
