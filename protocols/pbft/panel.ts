/** PBFT's viewer panel: the phase of each sequence number, and its votes against the quorum. */
import type { Panel, PanelCell } from '../../sim/engine/index.ts';
import { requestText } from '../common/index.ts';
import type { Slot } from './message-log.ts';
import type { OrderHeader, Vote } from './messages.ts';
import { faultsTolerated, isPrimary, type PbftState } from './state.ts';

type Traced = Omit<PbftState, 'slots'> & { readonly slots: readonly Slot[] };

export const pbftPanel: Panel = {
  columns: 'sequence',
  legend:
    'Dotted: pre-prepared. Dashed: prepared. Solid: committed on this replica. P and C count ' +
    "matching prepares and commits against 2f + 1. The pre-prepare counts as the primary's " +
    'prepare.',
  leadFields: ['view', 'isActive', 'self', 'nodes'],
  lead(state) {
    const traced = state as PbftState;
    const leads = traced.isActive && isPrimary(traced);
    const role = leads ? 'primary' : traced.isActive ? 'backup' : 'changing view';
    return { role, epoch: traced.view, leads };
  },
  epochText: (epoch) => `v${epoch}`,
  row(state) {
    const { slots, stable, lastExecuted, nodes, view } = state as Traced;
    const quorum = 2 * faultsTolerated(nodes.length) + 1;
    const cells = slots.map((slot) => cellOf(slot, quorum, view));
    return { cells, folded: stable.sequence, marks: { executed: lastExecuted } };
  },
};

function cellOf(slot: Slot, quorum: number, view: number): PanelCell {
  const { sequence, prePrepare, batch, prepares, commits, isPrepared, isCommitted } = slot;
  const matching = (votes: readonly Vote[]) =>
    votes.filter((vote) => prePrepare === null || isSame(vote, prePrepare)).length;
  const prepared = matching(prepares) + (prePrepare === null ? 0 : 1);
  const digest = prePrepare?.digest ?? '';
  const text = batch?.map(({ command }) => requestText({ command })).join(', ');
  return {
    at: sequence,
    epoch: prePrepare?.view ?? view,
    text: text === '' ? 'null request' : (text ?? (digest === '' ? 'votes only' : digest)),
    stage: isCommitted ? 'decided' : isPrepared ? 'held' : 'open',
    content: digest,
    ...(isCommitted
      ? {}
      : { counts: [`P ${prepared}/${quorum}`, `C ${matching(commits)}/${quorum}`] }),
  };
}

function isSame(vote: Vote, order: OrderHeader): boolean {
  return vote.view === order.view && vote.digest === order.digest;
}

export const panels = { pbft: pbftPanel };
