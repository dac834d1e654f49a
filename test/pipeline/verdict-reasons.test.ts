/** Each reason and warning with its data, beside the nearest counts that must not give it. */
import { describe, expect, test } from 'vitest';
import { runFact, type ServiceLack } from '../../sim/engine/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { inconclusiveReasons, warningsOf } from '../../sim/evidence/index.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import type { Reason } from '../../sim/reasons/index.ts';
import type { Scenario } from '../../sim/scenario/index.ts';

/** The counts of two runs, and by code either the data of a reason or a pattern for its message. */
type Row = [counts: object, expected: { [Code in Reason['code']]?: object }];
type Group = [fields: object, rows: Row[]];

const text = 'protocol: raft\ncluster_config: { nodes: 3 }\nduration: 5s\nmax_events: 1000';
const base = subjectOf(text, 'test.yaml', catalogue).scenario;
const durationMs = 5000;
const workload = { clients: 1 };
const machine = { machine: 'm.ts' };
const watched = { 'machine-watched': 2 };
const changed = { ...watched, 'machine-applied': 1, 'machine-changed': 1 };
const crash = { crash: ['n1'] };
const byzantine = { network_assumptions: { ...base.network_assumptions, byzantine: true } };
const oneNode = { cluster_config: { ...base.cluster_config, nodes: 1 } };
const check = { invariant: 'service/a' };
const unchecked = { 'requirement-unchecked': 2, 'operation ok': 1 };
const late = runFact('listens-late', { program: 'web', port: 80 });
const leaderless = runFact('raft-lacks', { invariant: 'a', needs: 'leader', isOptional: true });
const failedPut = (error: string) => runFact('request-failed', { type: 'put', error });
const lacking = (lack: ServiceLack) => runFact('check-lacks', { ...check, lack });
const untested = (lack: ServiceLack) => ({ 'named-untested': { invariants: ['service/a'], lack } });
const untrapped = (why: string) => runFact('no-traps', { file: 'a', why });
const oldName = 'the programs of a.ts (its rules are judged by the test only)';

// prettier-ignore
const reasons: Group[] = [
  [{}, [
    [{ cut: 1, stalled: 1, stopping: 1, [late]: 1, 'open finally': 1, 'open a/b': 2 }, {}],
    [{ ...watched, ...unchecked }, {}],
    [{ cut: 2, stalled: 2 }, { 'max-events': { events: 1000 } }],
    [{ 'stopped-without-faults a': 1, stalled: 2 }, { 'stops-without-faults': { failure: 'a' } }],
    [{ stalled: 2 }, { 'operation-pending': { durationMs } }],
    [{ stopping: 2 }, { 'still-stopping': { durationMs } }],
    [{ [late]: 2 }, { 'late-server': { program: 'web', port: 80 } }],
    [{ 'open finally/a': 2 }, { 'finally-never-ran': {} }],
    [{ 'open sometimes/a': 2 }, { 'sometimes-never-true': { invariant: 'sometimes/a' } }],
    [{ 'open eventually/a': 2 }, { 'eventually-had-no-time': { invariant: 'eventually/a' } }],
    [{ 'read a': 1, 'read b': 1, 'read c': 1, 'field-observed b': 1, 'field-in-code c': 1 },
      { 'value-never-observed': { names: ['a'] } }],
    [{ 'inconclusive why': 1 }, { 'workload-undecided': /^why$/ }],
    [{ 'inconclusive why': 1, conclusive: 1 }, {}],
    [{ [failedPut('timed out')]: 2, [failedPut('refused')]: 1 },
      { 'workload-undecided': /^no put request succeeded: timed out; correct the adapter/ }],
    [{ [failedPut('timed out')]: 1, 'request-succeeded put': 1 }, {}],
    [{ 'reads-unfinished a': 1, 'reads-unfinished b': 2 },
      { 'workload-undecided': /did not end: b$/ }],
  ]],
  [{ workload }, [
    [{ 'operation ok': 0, 'operation failed': 1 },
      { 'no-operation-confirmed': { durationMs, latency: expect.stringMatching(/^\d/) } }],
    [{ 'operation ok': 1 }, {}],
  ]],
  [{ workload, expect: 'standstill', invariants: ['a/b'] }, [[{ 'open a/b': 2 }, {}]]],
  [{ protocol: 'programs', programs: {} }, [
    [{ 'open programs/linearizable': 2 }, {}],
    [{ 'operation ok': 1, 'open programs/linearizable': 1 }, {}],
    [{ 'operation ok': 1, 'open programs/linearizable': 2 },
      { 'no-checkable-operations': { level: 'linearizable' } }],
    [{ 'operation failed': 1 }, { 'no-checkable-operations': { level: 'linearizable' } }],
  ]],
  [{ client: {} }, [
    [{ 'client-returned': 1 }, {}],
    [{ 'status 399': 1, 'status 500': 1 }, {}],
    [{ 'status 400': 1, 'client-returned': 1 },
      { 'no-request-succeeded': { clues: '1 request: 400 × 100 %' } }],
    [{ 'unanswered EPIPE': 1, 'silent b': 1, 'silent a': 1, 'silent c': 1 },
      { 'no-request-succeeded': /returned; most failed with EPIPE; a, b, c never listened/ }],
  ]],
  [{ state_machine: 'm.ts' }, [
    [{}, {}],
    [watched, { 'no-command': machine }],
    [{ ...watched, 'machine-applied': 1 }, { 'state-unchanged': machine }],
    [changed, { 'replicas-not-compared': machine }],
    [{ ...changed, 'machine-compared': 1, 'open history/sequential': 1 }, {}],
  ]],
  [{ state_machine: 'm.ts', workload }, [[{ ...watched, 'operation ok': 1 }, {}]]],
  [{ state_machine: 'm.ts', ...oneNode },
    ['history/linearizable', 'history/sequential'].map((invariant) =>
      [{ ...changed, [`open ${invariant}`]: 2 }, { 'history-undecided': { invariant } }])],
  [{ faults: [{ ...crash, at: 9_000_000 }, { ...crash, when: 'a' }] }, [
    [{}, { 'fault-too-late': { entry: 1, atMs: 9000 } }],
    [{ 'missed crash': 1 }, { 'fault-matched-no-node': { entry: 1 } }],
    [{ 'entry 0': 1 }, { 'fault-condition-unmet': { entry: 2, when: 'a', durationMs } }],
    [{ 'entry 0': 1, 'entry 1': 1 }, {}],
  ]],
  [{ random_faults: { kinds: ['crashes'] } }, [
    [{}, { 'no-random-fault': { durationMs } }],
    [{ 'fault crash': 1 }, {}],
  ]],
  [{ ...byzantine, cluster_config: { nodes: 4 } }, [
    [{}, { 'no-byzantine-fault': {} }],
    [{ lied: 1 }, {}],
  ]],
  [{ ...byzantine, ...oneNode }, [[{}, { 'no-byzantine-tolerance': { nodes: 1 } }]]],
  [{ checks: ['a', 'a'] }, [
    [{ [lacking('answer')]: 1 }, {}],
    [{ [lacking('request')]: 1, [lacking('answer')]: 1 }, untested('answer')],
    [{ [lacking('late-answer')]: 2 }, untested('late-answer')],
    [{ [lacking('fault')]: 2 }, untested('fault')],
    [{ [lacking('stop')]: 2 }, untested('stop')],
    [{ [lacking('request')]: 2 }, untested('request')],
  ]],
  [{ invariants: ['a/b', 'a/liveness'], expect: { 'a/c': 'holds' } }, [
    [{ 'open a/b': 2, 'open a/c': 2 }, { 'named-untested': { invariants: ['a/b', 'a/c'] } }],
    [{ 'open a/b': 1, 'open a/liveness': 2 }, {}],
    [{ 'open a/b': 1, runs: 1 }, {}],
    [{ 'open a/b': 2, stalled: 2 }, { 'operation-pending': { durationMs } }],
  ]],
  [{ consistency_requirement: 'causal', skip: ['a/b'] }, [
    [unchecked, { 'requirement-no-clients': { level: 'causal' } }],
    [{ 'requirement-unchecked': 1 }, {}],
  ]],
  [{ consistency_requirement: 'causal', skip: ['a/b', 'history/causal'] }, [[unchecked, {}]]],
  [{ consistency_requirement: 'causal', workload },
    [[unchecked, { 'requirement-undecided': { level: 'causal' } }]]],
  [{ consistency_requirement: 'eventual', workload },
    [[unchecked, { 'requirement-no-reads': { level: 'eventual' } }]]],
  [{ test: { file: 'a.ts', rules: [] }, name: `not ${oldName}` }, [[{}, {}]]],
  [{ test: { file: 'a.ts', rules: ['a'] } }, [
    [{}, { 'rules-in-test': /^the rule "a" cannot .* it uses variables of a.ts: run/ }],
    [{ cut: 2 }, { 'rules-in-test': { file: 'a.ts', rules: ['a'] } }],
  ]],
  [{ test: { file: 'a.ts', rules: ['a', 'b'] } },
    [[{}, { 'rules-in-test': /^the rules "a", "b" cannot .* they use variables/ }]]],
  [{ name: oldName }, [
    [{}, { 'rules-in-test': /^the rules of a.ts cannot/ }],
    [{ cut: 2 }, { 'rules-in-test': { file: 'a.ts' } }],
  ]],
];

const read = { 'has-history': 1, 'has-read': 1 };
const refused = { 'bound-refused crashes': 1 };
const beyondBounds = { 'fault-beyond-bounds': { bounds: ['crashes'] } };

// prettier-ignore
const warnings: Group[] = [
  [{}, [
    [{ 'early web': 1, 'read a': 1, 'has-history': 1, ...refused }, {}],
    [{ 'no-quiet-phase a': 1, 'not-exercised a': 1, 'fault crash': 1 }, {}],
    [{ 'early web': 1, 'fault crash': 1 },
      { 'exited-before-faults': { programs: ['web'], asked: ['web'] } }],
    [{ 'read a': 1, 'field-in-code a': 1 }, { 'value-only-in-code': { names: ['a'] } }],
    [{ 'unfit a': 1 }, { 'raft-other-shape': { problem: 'a' } }],
    [{ 'raft-term-lost': 1 }, { 'raft-term-lost': {} }],
    [{ [untrapped('stripped')]: 1 }, { 'no-traps': { file: 'a', why: 'stripped' } }],
    [{ [untrapped('self-modifying')]: 1 }, { 'no-traps': { file: 'a', why: 'self-modifying' } }],
    [{ 'no-saved': 2 }, { 'no-saved': {} }],
    [{ 'no-saved': 1 }, {}],
    [{ 'orders-differ': 1 }, { 'order-unstated': {} }],
    [{ searched: 2, 'no-reconnect': 2 }, { 'no-reconnect': { runs: 2 } }],
    [{ searched: 2, 'no-reconnect': 1, 'has-reconnect': 1 }, {}],
    [{ searched: 2 }, {}],
    [{ 'violated-while-down a': 1 }, { 'violated-while-node-down': { invariant: 'a' } }],
    [{ searched: 2, 'end-unreached a': 2 }, { 'end-unreached': { invariants: ['a'] } }],
    [{ searched: 2, 'end-unreached a': 1 }, {}],
    [{ searched: 2, 'end-unreached a': 2, 'no-quiet-phase a': 2 }, { 'liveness-untested': /./ }],
    [{ 'no-reconnect': 2 }, {}],
    [{ 'report-unread web': 1 }, { 'report-unread': { programs: ['web'] } }],
    [{ 'beyond-bounds a': 1 }, { 'violated-beyond-bounds': { invariants: ['a'] } }],
    [{ 'no-quiet-phase a': 2 }, { 'liveness-untested': { invariants: ['a'] } }],
    [{ 'not-exercised a': 2 }, { 'never-exercised': { invariants: ['a'] } }],
    [{ 'no-decision': 1 }, { 'nothing-decided': { asked: ['protocol'] } }],
    [{ 'no-decision': 1, 'has-decision': 1 }, {}],
    [{ 'no-decision': 1, [leaderless]: 2 }, { 'raft-no-leader': { invariants: ['a'] } }],
  ]],
  [{ protocol: 'programs', programs: {} }, [
    [{}, {}],
    [{ searched: 2 }, {}],
  ]],
  [{ expect: 'standstill' }, [[{ 'no-decision': 2 }, {}]]],
  [{ faults: [crash] }, [[{}, {}], [refused, beyondBounds], [{ ...refused, searched: 2 }, {}]]],
  [{ schedule: ['heal'] }, [[refused, beyondBounds]]],
  [{ protocol: './own.ts' }, [[{ 'has-history': 1 }, { 'history-no-read': {} }]]],
  [{ strict: true }, [
    [{}, {}],
    [{ ...read, 'fault lie': 1 }, {}],
    [{ ...read, 'fault lie': 1, 'fault crash': 1 }, { 'history-no-read-after-fault': {} }],
    [{ ...read, 'fault crash': 1, 'has-read-after-fault': 1 }, {}],
  ]],
  [{ allowed_faults: ['crash', 'pause'], drawsFaults: true }, [
    [{ 'fault crash': 1 }, { 'fault-hit-nothing': /^the fault pause/ }],
    [{ 'fault crash': 1, 'fault pause': 1 }, {}],
    [{ runs: 1 }, {}],
  ]],
  [{ allowed_faults: ['crash'] }, [
    [{ runs: 20, searched: 20, 'early web': 20 }, {
      'exited-before-faults': /^web had exited/,
      'fault-hit-nothing': expect.objectContaining({ kind: 'crash', asked: ['crash'] }),
    }],
    [{ runs: 20 }, {}],
  ]],
];

describe.each([
  ['reasons', inconclusiveReasons, reasons],
  ['warnings', warningsOf, warnings],
] as const)('%s', (_name, find, groups) => {
  test.each(groups)('of a scenario with %j', (fields, rows) => {
    const scenario = { ...base, workload: undefined, ...fields } as Scenario;
    for (const [counts, expected] of rows) {
      const wanted = Object.entries(expected).map(([code, data]): unknown => {
        const details =
          data instanceof RegExp ? { message: expect.stringMatching(data) } : { data };
        return expect.objectContaining({ code, ...details });
      });
      expect(find(scenario, { runs: 2, ...counts }), JSON.stringify(counts)).toEqual(wanted);
    }
  });
});
