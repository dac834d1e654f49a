/** Mutants that keep an overload going. */
import { withMutants, type RuleMutant } from '../common/index.ts';
import { overload, paperRules, type Overload, type OverloadRules } from './index.ts';

export const overloadMutants: readonly RuleMutant<OverloadRules>[] = [
  {
    id: 'overload-serves-the-gone',
    description:
      'A server processes its whole queue in order, even requests whose clients have timed out.',
    violates: ['overload/liveness'],
    needs: ['clients', 'overload'],
    minNodes: 1,
    sources: ['Bronson et al., HotOS 2021, §2.1 (retries)'],
    rules: { isWorthwhile: () => true },
  },
];

export function mutatedOverload(ids: readonly string[]): Overload {
  return overload(withMutants(paperRules, overloadMutants, ids));
}
