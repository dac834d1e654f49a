/** The public names of `schism/trace`. */
export { readTrace, stateAt } from '../trace/index.ts';
export type {
  ClusterState,
  ReadResult,
  Snapshot,
  Trace,
  TraceEvent,
  TraceFooter,
  TraceHeader,
  TraceStart,
} from '../trace/index.ts';
