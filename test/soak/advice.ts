/** Simulates the advice for random requests of every kind. */
import * as fc from 'fast-check';
import { advise } from '../../sim/advisor/index.ts';
import { verdictOf } from '../../sim/frontends/advice/index.ts';
import { requests } from '../helpers/requests.ts';
import type { Soak } from './soak.ts';
import { simulateAdvice } from '../helpers/advice.ts';

export const simulatedAdvice: Soak = {
  what: 'requests for advice, each simulated',
  amount: 500,
  parts: (amount) => amount,
  run(i) {
    const drawn = fc.sample(fc.constantFrom(...requests), { seed: 2, numRuns: i + 1 });
    const request = drawn[i] as (typeof drawn)[number];
    const broken: string[] = [];
    const advice = advise(request);
    const simulation = simulateAdvice(advice, { seed: `soak-${i}`, runs: 1 });
    if (verdictOf(simulation) !== 'passed') {
      const { steady, failures } = simulation;
      const problems = failures.flatMap(({ scenario, problem, consistency }) =>
        problem !== null || consistency.held !== true
          ? [`${scenario}: ${problem ?? consistency.violation ?? 'not tested'}`]
          : [],
      );
      const why = [steady.consistency.violation, ...problems].filter((text) => text !== null);
      broken.push(
        `${JSON.stringify(request)}, seed soak-${i}: ${advice.protocol}: ${why.join('; ')}`,
      );
    }
    return { done: 1, alarms: broken };
  },
};
