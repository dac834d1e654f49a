/** The chain's viewer panel: the head, the tail, and each server's updates. */
import type { Panel } from '../../sim/engine/index.ts';
import { logPanel } from '../common/index.ts';
import { isHead, isMaster, isTail, type ChainState } from './state.ts';

export const chainPanel: Panel = {
  ...logPanel,
  columns: 'update',
  legend: 'Dashed: this server has the update. Solid: it knows that the whole chain has it.',
  leadFields: ['configuration', 'self', 'nodes', 'handingOver'],
  lead(state) {
    const traced = state as ChainState;
    const { epoch } = traced.configuration;
    return { role: roleOf(traced), epoch, leads: isHead(traced) };
  },
  epochText: (epoch) => `e${epoch}`,
};

function roleOf(state: ChainState): string {
  const { configuration, self } = state;
  if (isHead(state)) return isTail(state) ? 'head and tail' : 'head';
  if (isTail(state)) return 'tail';
  if (configuration.joining === self) return 'joining';
  if (configuration.chain.includes(self)) return 'middle';
  return isMaster(state) ? 'master' : 'out of the chain';
}

export const panels = { 'chain-replication': chainPanel };
