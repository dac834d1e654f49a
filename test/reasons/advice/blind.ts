/** The advice of the codes about checks that cannot see what they are for. */
import { echoOnlyAtFirst, impatient, kafkaListing, silentAfter } from '../examples/blind.ts';
import { expecting, lastWrite, namingHistory } from '../examples/blind.ts';
import { gone, type Advice } from './row.ts';

export const ofBlindChecks: Advice = {
  'values-not-run': 'names no setting',
  'node-never-replied': [
    gone('with an error as the reply', echoOnlyAtFirst("else reply({ type: 'error', code: 11 });")),
  ],
  'node-fell-silent': [gone('with a node that goes on', silentAfter(Infinity))],
  'commits-never-listed': [gone('with stored commits', kafkaListing('commits'))],
  'request-abandoned': [gone('with an answer in time', impatient('response.end();'))],
  'operation-left-open': [
    gone('with a timeout that throws', lastWrite('(_, fail) => setTimeout(fail, 10, Error())')),
  ],
  'named-unchecked': [gone('with requests', namingHistory({ workload: { clients: 2 } }))],
  'expected-violation-unseen': [gone('with one violation', expecting('raft/leader-completeness'))],
  'finally-result-ignored': 'names no setting',
};
