/** The advice about a search as a whole, about stopped runs, and about earlier failures. */
import { tickets } from '../../pipeline/table/sources.ts';
import { APP, RAFT, run, schism, search } from '../example.ts';
import { ALONE, KNOWN, own, OWN } from '../examples/modules.ts';
import { app } from '../examples/programs.ts';
import { EXHAUST } from '../examples/scenarios.ts';
import { fitting, gone, type Advice } from './row.ts';

const EXPECTING = { ...RAFT, expect: 'violates' };
const SELLING_EPOCHS = 'protocol.observe = ({ sold }) => ({ log: null, epoch: sold });';
const TWO_RUNS = 'run --jobs 1 --runs 2';

export const ofSearches: Advice = {
  'no-runs': 'names its cause',
  'max-events': 'names its cause',
  'expected-violation-missing': [
    fitting('in a single run', run(EXPECTING), {
      says: ['search the scenario'],
      omits: ['more runs'],
    }),
    fitting('in a search', search(2, EXPECTING), {
      says: ['allow more runs'],
      omits: ['search the scenario'],
    }),
    fitting(
      'in an exhaustive search',
      schism(EXHAUST, { ...EXPECTING, cluster_config: { nodes: 1 } }),
      {
        says: ['raise the bounds'],
        omits: ['more runs', 'more faults'],
      },
    ),
  ],
  'packages-slow': 'names no setting',
  'violated-beyond-bounds': [
    fitting(
      'with a bound on epochs',
      run(
        { ...OWN, bounds: { epochs: 1 } },
        own(tickets('wrong'), SELLING_EPOCHS, 'invariants.length = 1;'),
      ),
      { says: ['bounds.epochs'], omits: ['bounds.requests', 'skip'] },
    ),
    fitting(
      'with a bound on requests',
      run(
        {
          ...OWN,
          bounds: { requests: 0 },
          faults: [
            { at: '1ms', request: { node: 'n1', type: 'put', key: 'progress', value: '1' } },
          ],
        },
        own(tickets('wrong')),
      ),
      { says: ['bounds.requests'], omits: ['bounds.epochs'] },
    ),
  ],
  'monitor-without-hash': [
    gone(
      'with a hash',
      schism(EXHAUST, ALONE, own(tickets('right').replace('fork:', 'hash: () => 0, fork:'))),
    ),
  ],
  'time-not-modelled': 'names its cause',
  'faults-not-modelled': 'names its cause',
  'states-unexplored': 'names its cause',
  'no-event-possible': 'names its cause',
  'mutant-not-caught': 'names its cause',
  'search-cut': 'names its cause',
  'runs-undecided': 'names no setting',
  'batch-abandoned': 'names no setting',
  'campaign-incomplete': 'names no setting',

  'not-simulated': 'names no setting',
  limit: 'names no setting',
  storm: 'names its cause',
  'not-started': 'names its cause',
  'not-supported': 'names its cause',
  'not-deterministic': 'names no setting',

  'known-ends-runs': [
    fitting('without faults', schism(TWO_RUNS, KNOWN, own(tickets('wrong'))), {
      says: ['continue: true'],
      omits: ['faults'],
    }),
    fitting(
      'with an invariant after which no run can continue',
      schism(TWO_RUNS, {
        ...RAFT,
        mutants: ['quorum-half'],
        cluster_config: { nodes: 2 },
        faults: [{ at: '1ms', partition: [['n1'], ['n2']] }],
        invariants: ['raft/election-safety'],
        known: [{ invariant: 'raft/election-safety', message: 'both' }],
      }),
      { omits: ['continue: true'] },
    ),
    fitting(
      'with faults, and an entry that continues in vain',
      schism(
        TWO_RUNS,
        {
          ...APP,
          faults: [{ at: '1ms', pause: 'app', for: '1ms' }],
          known: [{ invariant: 'programs/no-uncaught-error', message: 'code 1', continue: true }],
        },
        app('setTimeout(() => process.exit(1), 50);'),
      ),
      { says: ['requests or faults'], omits: ['continue: true', 'the requests that'] },
    ),
  ],
  'regression-undecided': 'names its cause',
  'regression-unread': 'names no setting',
  'known-failure': 'names its cause',
  'known-not-seen': 'names its cause',
  'known-too-wide': 'names its cause',
};
