/** PBFT's viewer panel: the phase of each sequence number, and its votes against the quorum. */
import type { Panel, PanelCell } from '../../sim/engine/index.ts';
import { requestName, requestText } from '../common/index.ts';
import type { Slot } from './message-log.ts';
import type { OrderHeader, Vote } from './messages.ts';
import { paperRules } from './rules.ts';
import { faultsTolerated, isPrimary, type PbftState } from './state.ts';

type Traced = Omit<PbftState, 'slots'> & { readonly slots: readonly Slot[] };

export const pbftPanel: Panel = {
  columns: 'sequence',
  legend:
    'Dotted: pre-prepared. Dashed: prepared. Solid: committed on this replica. P and C count ' +
    "matching prepares and commits against a quorum. The pre-prepare counts as the primary's " +
    'prepare.',
  symbols: {
    v1: 'view 1',
    'P1/3 C0/3': '(Pre)Prepares and Commits: has/needs',
    dotted: 'proposed',
    dashed: 'prepared',
    '✓': 'committed',
    'executed 1': 'up to number 1',
  },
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
    const quorum = paperRules.quorum(nodes.length, faultsTolerated(nodes.length));
    const cells = slots.map((slot) => cellOf(slot, quorum, view));
    return { cells, folded: stable.sequence, marks: { executed: lastExecuted } };
  },
};

function cellOf(slot: Slot, quorum: number, view: number): PanelCell {
  const { sequence, prePrepare, batch, prepares, commits, isPrepared, isCommitted } = slot;
  const matching = (votes: readonly Vote[]) =>
    votes.filter((vote) => prePrepare === null || isSame(vote, prePrepare)).length;
  const prepared =
    matching(prepares.filter(({ replica }) => replica !== prePrepare?.replica)) +
    (prePrepare === null ? 0 : 1);
  const digest = prePrepare?.digest ?? '';
  const text = batch?.map(({ command }) => requestText({ command })).join(', ');
  return {
    at: sequence,
    epoch: prePrepare?.view ?? view,
    text: text === '' ? 'null request' : (text ?? (digest === '' ? 'votes only' : 'digest only')),
    request: batch?.map(requestName).join(' '),
    stage: isCommitted ? 'decided' : isPrepared ? 'held' : 'open',
    // A mutant's digests may all be empty.
    content: digest || (text ?? ''),
    ...(isCommitted
      ? {}
      : { counts: [`P ${prepared}/${quorum}`, `C ${matching(commits)}/${quorum}`] }),
  };
}

function isSame(vote: Vote, order: OrderHeader): boolean {
  return vote.view === order.view && vote.digest === order.digest;
}

export const panels = { pbft: pbftPanel };
