/** Tentative execution: Castro and Liskov, §5.1. */
import { nodeIdOf } from '../../../invariants/index.ts';
import { pbftInvariant, type Checker } from './watch.ts';

export const tentativeJustified = pbftInvariant(
  {
    id: 'pbft/tentative-justified',
    title:
      'a correct replica has executed tentatively only what it prepared, where its view has it',
    source: 'Castro and Liskov 1999, §5.1',
  },
  () => tentativeChecker,
);

/** It stands on the slot behind all that has committed, so it is asked when that changes. */
const tentativeChecker: Checker = {
  onSlot({ world, node, state }, { sequence, prePrepare, certificate }) {
    const { tentative, isActive, view } = state;
    if (tentative === null || !isActive || tentative.sequence !== sequence) return null;
    const { digest } = tentative;
    const problem =
      prePrepare?.digest !== digest
        ? `view ${view} has something else there`
        : certificate?.prePrepare.digest !== digest
          ? 'it has not prepared it'
          : null;
    if (problem === null) return null;
    const name = nodeIdOf(world, node);
    const what = `${name} has executed ${sequence} tentatively`;
    return {
      message: `${what}, and ${problem}`,
      facts: [
        { text: what, node: name },
        { text: `at ${name} ${problem}`, node: name, event: world.eventIndex },
      ],
    };
  },
  fork: () => tentativeChecker,
};
