// Prints the results of properties under the installed fast-check. Its argument is the option that
// this version has: `plugin` or `reporter`.
import * as fc from 'fast-check';
import { plugin, reporter, reportingTo, scenarios, schedules, subject } from 'schism/property';

const hasPlugins = process.argv[2] === 'plugin';
const judged = hasPlugins ? { plugins: [plugin()] } : { reporter };
const cluster = { protocol: 'raft', cluster_config: { nodes: 3 } };
const right = subject(cluster);
const wrong = subject({ ...cluster, mutants: ['vote-not-persisted'] });
const idle = { strategy: 'random-walk', scope: { horizon: 1 } };
const regressions = `kept-${fc.__version}`;

async function result(arbitrary, options, predicate = (run) => run.holds()) {
  try {
    await fc.assert(fc.property(arbitrary, predicate), { seed: 1, numRuns: 30, ...options });
    return 'passed';
  } catch (error) {
    return error.message;
  }
}

const kept = () => schedules(wrong, { ...idle, regressions });
const strictlyWrong = schedules(wrong, { strict: true, regressions });
const long = { ...judged, numRuns: 1000 };
const results = {
  right: await result(schedules(right, { strict: true }), judged),
  idle: await result(schedules(right, { ...idle, strict: true }), judged),
  late: await result(
    schedules(right, { strict: true }),
    hasPlugins
      ? { plugins: [plugin(), fc.interruptAfterTimeLimit(0)] }
      : { reporter, interruptAfterTimeLimit: 0 },
  ),
  wrong: await result(schedules(wrong, { regressions }), long),
  kept: await result(kept(), judged),
  keptUnbiased: await result(fc.noBias?.(kept()) ?? kept().noBias(), judged),
  chained: await result(
    fc.integer({ min: 0, max: 3 }).chain(() => strictlyWrong),
    long,
  ),
  bare: await result(kept(), {}),
  scenario: await result(scenarios({ base: { protocol: 'raft' } }), judged, () => false),
  ignored: await result(
    schedules(subject({ ...cluster, invariants: ['raft/liveness'] }), { ...idle, strategy: 'pct' }),
    hasPlugins
      ? { reporter: reportingTo('out', { strict: true }) }
      : { plugins: [plugin({ strict: true })] },
  ),
};
console.log(JSON.stringify(results));
