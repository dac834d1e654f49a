/** Steps that look wrong but prove nothing. They may explain a failure, so it shows them too. */
import { reason, type Reason } from '../reasons/index.ts';
import { countsOf, type Tally } from './tally.ts';

const RAFT_STEPS = [
  'commit-on-minority',
  'entry-lost',
  'old-term-committed',
  'vote-changed',
  'votes-missing',
] as const;
const MOST_EXCEPTIONS = 8;

export function suspiciousSteps(tally: Readonly<Tally>): Reason[] {
  const steps = RAFT_STEPS.filter((step) => `lacks proof ${step}` in tally);
  const exceptions = Object.keys(countsOf(tally, 'lacks handler')).slice(0, MOST_EXCEPTIONS);
  return [...steps.map((step) => reason(`raft-${step}`, {})), ...exceptions.map(exceptionWarning)];
}

function exceptionWarning(key: string): Reason {
  const [program = '', ...words] = key.split(' ');
  return reason('unhandled-exception', { program, exception: words.join(' ') });
}
