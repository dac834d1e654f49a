/** Mutants: errors that keep an overload alive. */
import { withErrors, type RuleMutant } from '../common/index.ts';
import { overload, paperRules, type Overload, type OverloadRules } from './index.ts';

export const overloadMutants: readonly RuleMutant<OverloadRules>[] = [
  {
    id: 'overload-serves-the-gone',
    description: 'A server works through its queue in order, though nobody waits for the answers.',
    violates: ['overload/liveness'],
    needs: ['clients', 'overload'],
    minNodes: 1,
    sources: ['Bronson et al., HotOS 2021, §2.1 (retries)'],
    rules: { isWorthwhile: () => true },
  },
];

export function mutatedOverload(ids: readonly string[]): Overload {
  return overload(withErrors(paperRules, overloadMutants, ids));
}
