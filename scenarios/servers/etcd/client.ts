/** The workload. Schism calls it twice a second, and a shrink removes the needless operations. */
import { isRemoved } from 'schism/observe';
import { audit, history } from './cluster.ts';
import { Draw, refuseUnknownFeatures, uses } from './draw.ts';
import { OPERATIONS } from './operations.ts';

const [ROUND_MS, AUDIT_MS] = [500, 1000];

const mix = Object.entries(OPERATIONS)
  .filter(([name, { share }]) => uses(name, share))
  .flatMap(([, { weight, run }]) => Array.from({ length: weight }, () => run));
refuseUnknownFeatures();
const perRound = new Draw().of([3, 6, 12]);

audit();
setInterval(audit, AUDIT_MS);

/** It waits for no reply, so a member that hangs does not take the load from the others. */
export default function round(): void {
  const spreadMs = new Draw().of([0, 30, ROUND_MS, ROUND_MS]);
  // A timer may fire up to a millisecond before its round.
  const number = Math.floor((1000 * process.uptime() + 1) / ROUND_MS);
  for (let i = 0; i < perRound && !history.isBroken; i++) {
    const draw = new Draw();
    if (isRemoved(`${number}/${i}`)) continue;
    setTimeout(() => draw.of(mix)(draw), draw.below(spreadMs));
  }
}
