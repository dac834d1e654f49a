/**
 * The Multi-Paxos viewer panel: each slot's ballot, and whether it is accepted, chosen or a gap.
 */
import type { Panel, PanelCell } from '../../sim/engine/index.ts';
import { requestName, requestText } from '../common/index.ts';
import { describeBallot, type Ballot } from './ballot.ts';
import type { Proposal, Value } from './messages.ts';
import type { InFlight, MultiPaxosState } from './state.ts';

/** `Slots` as stored in a trace. */
interface TracedSlots {
  readonly base: number;
  readonly slots: Readonly<Record<string, Proposal>>;
}

type Traced = Omit<MultiPaxosState, 'accepted' | 'chosen'> & {
  readonly accepted: TracedSlots;
  readonly chosen: TracedSlots;
};

export const multiPaxosPanel: Panel = {
  columns: 'slot',
  legend:
    'Dotted: proposed by this node. Dashed: accepted by this node, under the ballot shown. ' +
    'Solid: this node knows that it is chosen. ∅: a gap.',
  symbols: {
    '2.n1': 'ballot: round 2 of n1 (of a node: the one promised)',
    dashed: 'accepted',
    'a1/2': 'accepted by 1, needs 2',
    '✓': 'known as chosen',
    'applied 1': 'up to slot 1',
  },
  leadFields: ['role', 'ballot', 'promised'],
  lead(state) {
    const { role, ballot, promised } = state as Traced;
    return { role, epoch: role === 'follower' ? promised : ballot, leads: role === 'leader' };
  },
  epochText: describeBallot,
  row(state) {
    const traced = state as Traced;
    const { accepted, chosen, proposals, decided, applied } = traced;
    const slots = new Set([accepted.slots, chosen.slots, proposals].flatMap(Object.keys));
    const cells = [...slots].map((slot) => cellOf(traced, slot));
    const support = traced.role === 'candidate' && { word: 'promises', from: traced.promises };
    return { cells, folded: chosen.base, marks: { decided, applied }, ...(support && { support }) };
  },
};

function cellOf(state: Traced, slot: string): PanelCell {
  const { accepted, chosen, proposals, ballot } = state;
  const flight: InFlight | undefined = proposals[Number(slot)];
  const learned = chosen.slots[slot];
  const held = accepted.slots[slot];
  const value = (learned ?? held ?? flight)?.value as Value;
  const epoch: Ballot = (learned ?? held)?.ballot ?? ballot;
  const isOpen = learned === undefined && flight !== undefined;
  return {
    at: Number(slot),
    epoch,
    text: value.acceptors === undefined ? requestText(value.request) : 'acceptors',
    request: requestName(value.request),
    stage: learned !== undefined ? 'decided' : held !== undefined ? 'held' : 'open',
    content: JSON.stringify(value),
    ...(isOpen ? { counts: [`accepted ${flight.accepted.length}/${quorumOf(state)}`] } : {}),
  };
}

/** The phase 2 quorum size of the oldest configuration that is still in use. */
function quorumOf({ options, configurations, nodes }: Traced): number {
  const acceptors = configurations[0]?.acceptors ?? nodes;
  return options.acceptQuorum ?? Math.floor(acceptors.length / 2) + 1;
}

export const panels = { 'multi-paxos': multiPaxosPanel };
