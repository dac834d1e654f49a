/** The exported rules whose other values are only bugs, and the wrong code that each selects. */
import { overrideEffects, withSwitches, type Bugs, type RulesOf } from '../../common/index.ts';
import { readDirectory } from './owner.ts';
import { rules as rightRules, type Steps } from './rules.ts';
import { steps } from './steps.ts';

const switchRules = {
  /** The old owner forgets the range once the directory names the new one. */
  forgetsMoved: true,

  /** The directory names the new owner only after the range is on that node's disk. */
  waitsForTransfer: true,

  /** MIT 6.5840, lab 5: client sessions move with a range, so the next owner knows retries. */
  movesSessions: true,

  /** Routes that lack a range may be older than the range. Only their epoch tells. */
  keepsCopyNewerThanRoutes: true,

  /** A range's answer to a scan says where the range ends, because the routes may have changed. */
  scanTellsEnd: true,
};

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = { ...rightRules, ...switchRules };

export type AllRules = RulesOf<typeof paperRules>;

const bugs: Bugs<typeof switchRules, Steps> = {
  forgetsMoved: () => ({
    forgetMoved(_state, held) {
      held.change = null;
      held.phase = 'serving';
    },
  }),
  movesSessions: (next) => ({
    transfer(host, state, held, to, effects) {
      const send: typeof effects.send = (node, message) => {
        if (message.type !== 'Transfer') effects.send(node, message);
        else effects.send(node, { ...message, content: { ...message.content, sessions: [] } });
      };
      next.transfer(host, state, held, to, overrideEffects(effects, { send }));
    },
  }),
  waitsForTransfer: (next) => ({
    transfer(host, state, held, to, effects) {
      next.transfer(host, state, held, to, effects);
      readDirectory(host, state, held, effects);
    },
  }),
  keepsCopyNewerThanRoutes: (next) => ({
    hasMovedOn: (route, held) => route.start !== held.start || next.hasMovedOn(route, held),
  }),
  scanTellsEnd: () => ({ extentOf: ({ start }) => ({ start }) }),
};

export function switchedSteps(rules: AllRules): Steps {
  return withSwitches(steps, switchRules, bugs, rules);
}
