/** A property with only thin evidence: no run has a second id to compare with the first. */
import * as fc from 'fast-check';
import { schedules, subject } from 'schism/property';

const oneId = subject({
  protocol: 'unique-ids',
  cluster_config: { nodes: 1 },
  schedule: ['request n1 id'],
});

export function thin(strict: boolean | string = false) {
  const runs = schedules(oneId, { strategy: 'random-walk', scope: { horizon: 1 }, strict });
  return fc.property(runs, (run) => run.holds());
}
