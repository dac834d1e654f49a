/**
 * Takes the servers away for seconds. Other kills and error replies mostly last under a second,
 * which the retries of a client outlast.
 */
import { entriesAt, pick, type Draw, type Fault } from '../../faults/index.ts';
import type { RunTimeline } from '../search-strategy.ts';
import { faultWindowUs, type Setting } from './setting.ts';
import type { Traffic } from './traffic.ts';

const KINDS = ['kill', 'error-reply'] as const;
const LENGTHS_MS = [4000, 6000, 8000, 8000];
const LEAST_MS = 2000;
const LATEST_START_MS = 1000;

/**
 * The outage lies where the faults of a usual run may lie, so a test keeps its time to recover.
 * Null if the run is too short for it, or if the model allows neither kind at a server.
 */
export function briefOutage(setting: Setting, traffic: Traffic, draw: Draw): RunTimeline | null {
  const { model, nodes, durationUs } = setting;
  const victims = {
    // A caller that is killed would forget its retries.
    kill: traffic.calledAmong(traffic.serversAmong(model.kill)),
    'error-reply': traffic.calledAmong(traffic.serversAmong(model['error-reply'])),
  };
  const kinds = KINDS.filter((kind) => victims[kind].length > 0);
  const atMs = 1 + draw(LATEST_START_MS);
  const forMs = Math.min(pick(draw, LENGTHS_MS), Math.floor(faultWindowUs(setting) / 1000) - atMs);
  if (kinds.length === 0 || forMs < LEAST_MS) return null;

  const kind = pick(draw, kinds);
  const span = { atUs: 1000 * atMs, forUs: 1000 * forMs };
  // Without a count, every request gets an error.
  const faults =
    kind === 'kill'
      ? entriesAt({ ...span, kind, who: 0 }, victims.kill, victims.kill, nodes)
      : [{ ...span, fault: { kind, nodes: victims[kind] } as Fault }];
  return { faults, durationUs };
}
