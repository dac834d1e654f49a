/** The bug `pbft-restart-never-prepares`. It wraps the handlers from outside. */
import { overrideEffects } from '../../common/index.ts';
import type { Pbft } from '../index.ts';
import type { PbftEffects } from '../messages.ts';

/** A restarted replica neither sends nor keeps the prepares that its disk lacks. */
export function withoutResumedPrepares(original: Pbft): Pbft {
  return {
    ...original,
    start(durable, options, effects) {
      const resumed: number[] = [];
      const send: PbftEffects['send'] = (to, message) => {
        if (message.type === 'Prepare') resumed.push(message.sequence);
        else effects.send(to, message);
      };
      const state = original.start(durable, options, overrideEffects(effects, { send }));
      for (const slot of state.slots.list.filter(({ sequence }) => resumed.includes(sequence))) {
        const prepares = slot.prepares.filter(({ replica }) => replica !== state.self);
        state.slots.set({ ...slot, prepares });
      }
      return state;
    },
  };
}
