/** The viewer shows each branch's coins, and what it has recorded for the snapshot. */
import type { Panel } from '../../sim/engine/index.ts';
import { fieldsPanel } from '../common/index.ts';
import type { CutState } from './state.ts';

const panel: Panel = {
  ...fieldsPanel,
  row(state) {
    const { coins, recording } = state as CutState;
    const recorded = recording && {
      recorded: recording.coins,
      'recorded late': recording.inFlight,
    };
    return fieldsPanel.row({ coins, ...recorded });
  },
};

export const panels = { 'consistent-cut': panel };
