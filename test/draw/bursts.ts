/** Draws a burst of requests between two short cuts. It uses up a sender's limits and windows. */
import * as fc from 'fast-check';
import type { FaultName } from '../../sim/faults/index.ts';
import type { Scenario } from '../../sim/scenario/index.ts';
import type { Keys } from './mostly.ts';
import { clusterOf } from './options.ts';
import { PUT } from './requests.ts';

/** All times are in latencies. No cut is long enough to cause an election. */
export function burstsOf(scenario: Scenario, tolerated: readonly FaultName[]): fc.Arbitrary<Keys> {
  const { nodes, latencyMs } = clusterOf(scenario);
  const mayCut = nodes.length > 1 && tolerated.includes('partition');
  const time = (latencies: number): string =>
    `${Math.round(1000 * latencies * latencyMs) / 1000}ms`;
  const put = (at: number) => ({ at: time(at), request: { node: '{leader}', ...PUT } });
  // The default timeouts of a fast network are many latencies.
  const start = Math.max(60, Math.ceil(700 / latencyMs));
  return fc
    .record({
      requests: fc.constantFrom(20, 100, 150),
      to: fc.subarray([...nodes], { minLength: 1 }),
      // Replies to the burst come after about two latencies, and what they cause is then lost.
      secondCutAfter: fc.constantFrom(0.2, 1, 1, 2),
      secondCutLasts: fc.constantFrom(0.5, 3, 3),
    })
    .map(({ requests, to, secondCutAfter, secondCutLasts }) => {
      const cut = (at: number, lasts: number) =>
        mayCut ? [{ at: time(at), 'one-way': { from: '{leader}', to }, for: time(lasts) }] : [];
      const burstAt = start + 1;
      return {
        faults: [
          ...cut(start, 0.2),
          put(start + 0.1),
          ...Array.from({ length: requests }, () => put(burstAt)),
          ...cut(burstAt + secondCutAfter, secondCutLasts),
        ],
      };
    });
}
