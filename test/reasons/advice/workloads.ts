/** The advice about workloads and their histories. */
import { steps } from '../../programs/replicas/engine.ts';
import { RAFT, run, search, type Files } from '../example.ts';
import { own } from '../examples/modules.ts';
import { replicas } from '../examples/programs.ts';
import { killedFor } from '../examples/entry-points.ts';
import { fitting, gone, type Advice } from './row.ts';
import { SHORT_TIMEOUT, SLOW_NETWORK, STOPPING } from './scenarios.ts';

const SERVED = { ...RAFT, workload: { clients: 1 } };
const STRICT = { ...RAFT, strict: true };
const ARRIVALS = { kind: 'poisson', per_second: 60, queue: 'shared' };
const ONE_EDIT = { workload: steps('100 1 add edit1') };

const MACHINE = { ...RAFT, state_machine: './own.mjs', workload: { clients: 1 } };
const machine = (apply: string): Files =>
  own(`export const initial = { n: 0 };
    export const operation = () => ({ type: 'add' });
    let calls = 0;
    export function apply(state) { ${apply} }`);

export const ofWorkloads: Advice = {
  'no-checkable-operations': 'names no setting',
  'no-operation-confirmed': [
    fitting('with a short timeout', run(SHORT_TIMEOUT), {
      says: ['options.election_timeout_ms', 'well above'],
      omits: ['reduce the faults', 'raise the duration', 'network_assumptions.loss'],
    }),
    fitting('with a run that ends before that', run({ ...SHORT_TIMEOUT, duration: '100ms' }), {
      says: ['raise the duration'],
      omits: ['well above'],
    }),
    gone(
      'with that timeout raised',
      run({ ...SHORT_TIMEOUT, options: { election_timeout_ms: [600, 1200] } }),
    ),
    fitting(
      'with a long timeout',
      run({ ...SERVED, options: { election_timeout_ms: [2000, 3000] } }),
      { says: ['options.election_timeout_ms', 'well beyond', '2s to 3s'], omits: ['default'] },
    ),
    fitting('with a long default timeout', run(SLOW_NETWORK), {
      says: ['options.election_timeout_ms', 'by default'],
    }),
    gone('with the duration raised', run({ ...SLOW_NETWORK, duration: '20s' })),
    fitting('with that of Multi-Paxos', run({ ...SLOW_NETWORK, protocol: 'multi-paxos' }), {
      says: ['options.election_timeout_ms'],
    }),
    fitting(
      'without an election to wait for',
      run({ ...SLOW_NETWORK, protocol: 'pbft', cluster_config: { nodes: 4 } }),
      { says: ['raise the duration'], omits: ['options'] },
    ),
    fitting(
      'with a short timeout of PBFT',
      run({ ...SHORT_TIMEOUT, protocol: 'pbft', options: { view_change_ms: 5 }, duration: '1s' }),
      { says: ['options.view_change_ms'] },
    ),
    fitting(
      'with clients that give up at once',
      run({ ...SERVED, retry: { max_attempts: 1, attempt_timeout_ms: 5 } }),
      { says: ['retry.attempt_timeout_ms'], omits: ['election_timeout_ms'] },
    ),
    fitting(
      'with faults',
      run({
        ...SERVED,
        faults: [{ at: '1ms', pause: ['n1', 'n2', 'n3'] }],
        beyond_tolerance: true,
      }),
      { says: ['reduce the faults'], omits: ['timeout'] },
    ),
    fitting('with loss', run({ ...SERVED, network_assumptions: { loss: 0.99 } }), {
      says: ['network_assumptions.loss'],
      omits: ['faults', 'timeout'],
    }),
    fitting('with a schedule that ends the run', run({ ...SERVED, ...STOPPING }), {
      says: ['before the schedule ended', 'add steps'],
      omits: ['latency_ms', 'duration'],
    }),
    fitting('without a schedule', run({ ...SERVED, duration: '10ms' }), { omits: ['add steps'] }),
  ],
  'workload-backlog': 'names its cause',
  'queue-not-shared': [
    gone('with a shared queue', run({ ...RAFT, workload: { clients: 10, arrivals: ARRIVALS } })),
  ],
  'no-command': [
    gone('with clients', run({ ...MACHINE, duration: '10ms' }, machine('state.n++;'))),
  ],
  'state-unchanged': 'names no setting',
  'replicas-not-compared': [
    fitting(
      'with faults',
      run(
        { ...MACHINE, faults: [{ when: 'decided 2', crash: '{followers}' }] },
        machine('state.n++;'),
      ),
      { says: ['reduce the faults'] },
    ),
  ],
  'history-undecided': [
    fitting(
      'with one client',
      run({ ...MACHINE, cluster_config: { nodes: 1 } }, machine('state.n++; return calls++;')),
      { omits: ['fewer clients'] },
    ),
  ],
  'history-no-read': [
    fitting(
      'without reads',
      run({ ...STRICT, workload: { operations: { kind: 'register', reads: 0 } } }),
      {
        says: ['let a client read'],
      },
    ),
    fitting(
      'with a workload that reads',
      run({ ...STRICT, workload: { limit: 1, operations: { kind: 'register', reads: 0.01 } } }),
      { omits: ['let a client read'] },
    ),
  ],
  'history-no-read-after-fault': [
    fitting(
      'with a workload that reads',
      run({
        ...STRICT,
        workload: { limit: 8 },
        faults: [{ at: '900ms', pause: 'n1', for: '1ms' }],
      }),
      { says: ['end the faults'], omits: ['let a client read'] },
    ),
  ],
  'history-writes-unread': [
    fitting(
      'with a workload that reads',
      run({ ...STRICT, workload: { limit: 6, operations: { kind: 'map', keys: 9999, hot: 0 } } }),
      { omits: ['let a client read'] },
    ),
  ],
  'no-reconnect': [
    fitting(
      'without the fault',
      search(2, replicas({ ...ONE_EDIT, faults: { pause: ['replica'] } })),
      {
        says: ['the fault `break`'],
        omits: ['more runs'],
      },
    ),
    fitting(
      'with the fault',
      search(2, replicas({ workload: steps(), faults: { break: ['replica'] } })),
      {
        says: ['allow more runs'],
        omits: ['the fault `break`'],
      },
    ),
  ],
  'no-saved': [gone('with saved()', run(replicas(ONE_EDIT)))],
  'order-unstated': 'names its cause',
  'unanswered-after-fault': [gone('with a longer time limit', killedFor('30'))],
  'workload-undecided': 'names its cause',
};
