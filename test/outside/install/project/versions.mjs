// Prints the results of properties under the installed fast-check. Its argument is the option that
// this version needs: `nothing` or `reporter`.
import * as fc from 'fast-check';
import { plugin, reporter, scenarios, schedules, subject } from 'schism/property';

const hasPlugins = process.argv[2] !== 'reporter';
const judged = hasPlugins ? {} : { reporter };
const cluster = { protocol: 'raft', cluster_config: { nodes: 3 } };
const right = subject(cluster);
const wrong = subject({ ...cluster, mutants: ['vote-not-persisted'] });
const leaderless = subject({ ...cluster, duration: '1ms', skip: ['raft/liveness'] });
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

/** Interrupts the property as a time limit does, at the first value with a violation. */
function interrupting(run) {
  if (run.violation !== null) throw new fc.PreconditionFailure(true);
}

const results = {
  right: await result(schedules(right, { strict: true }), judged),
  idle: await result(schedules(leaderless, idle), judged),
  late: await result(
    schedules(right, { strict: true }),
    hasPlugins
      ? { plugins: [fc.interruptAfterTimeLimit(0)] }
      : { reporter, interruptAfterTimeLimit: 0 },
  ),
  wrong: await result(schedules(wrong, { regressions }), long),
  kept: await result(kept(), judged),
  keptUnbiased: await result(fc.noBias?.(kept()) ?? kept().noBias(), judged),
  chained: await result(
    fc.integer({ min: 0, max: 3 }).chain(() => strictlyWrong),
    long,
  ),
  cutOff: await result(schedules(wrong), long, interrupting),
  dropped: await result(kept(), { ...judged, numRuns: 3 }, (run) => void run.holds()),
  scenario: await result(scenarios({ base: { protocol: 'raft' } }), judged, () => false),
  bare: await result(schedules(leaderless, idle), {}),
  withPlugin: await result(schedules(leaderless, idle), { plugins: [plugin()] }),
  sampled: (await fc.sample(schedules(leaderless, idle), { seed: 1, numRuns: 2 })).length,
  unrelated: await result(fc.nat(), {}, () => true),
};
console.log(JSON.stringify(results));
