/** The advice for checks that are off, undecided or blind. */
import { causalStore, sometimesBusy, unfit } from '../examples/checks.ts';
import { gone, type Advice } from './row.ts';

export const ofChecks: Advice = {
  'checker-gave-up': [gone('without deletes', causalStore(0))],
  'check-cut-short': [gone('with more events', sometimesBusy({ max_events: 100_000 }))],
  'added-phase-abandoned': 'names no setting',
  'field-always-undefined': 'names no setting',
  'decisions-all-alike': 'names no setting',
  'vote-for-null': 'names no setting',
  'command-always-threw': 'names no setting',
  'fields-unfit': [gone('with `skip`', unfit({ skip: ['consensus/same-data'] }))],
};
