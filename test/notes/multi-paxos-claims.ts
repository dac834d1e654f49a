/** What each of Multi-Paxos's notes claims. */
import { ballotOf } from '../../protocols/multi-paxos/ballot.ts';
import { valueText } from '../../protocols/multi-paxos/holdings.ts';
import type { Value } from '../../protocols/multi-paxos/messages.ts';
import type { MultiPaxosNoteKind } from '../../protocols/multi-paxos/note-kinds.ts';
import type { MultiPaxosState } from '../../protocols/multi-paxos/state.ts';
import { requestIn, type Claims, type Evidence } from './audit.ts';

type Seen = Evidence<MultiPaxosState, unknown>;

function ballotsIn(text: string): number[] {
  return [...text.matchAll(/(\d+)\.n(\d+)/g)].map(([, round, node]) =>
    ballotOf(Number(round), Number(node) - 1),
  );
}

/** The text names a ballot, and then the higher ballot `known`. */
function isOutbid(text: string, known: number): boolean {
  const [lower = 0, higher] = ballotsIn(text);
  return higher === known && lower < known;
}

function proposed({ numbers: [slot], after }: Seen): Value | undefined {
  return (after.proposals[slot] ?? after.chosen.get(slot))?.value;
}

const stepsDown = ({ before, after }: Seen): boolean =>
  before.role !== 'follower' && after.role === 'follower';

const proposesNothing = ({ before, after }: Seen): boolean =>
  before.waiting.length === after.waiting.length && before.nextSlot === after.nextSlot;

export const multiPaxosClaims: Claims<MultiPaxosNoteKind, MultiPaxosState, unknown> = {
  'reject-ballot': ({ text, before, after }) =>
    isOutbid(text, after.promised) && before.accepted.hash(0) === after.accepted.hash(0),
  'stale-leader': ({ text, after }) => isOutbid(text, after.seen),
  preempted(seen) {
    const [own = 0, higher = 0] = ballotsIn(seen.text);
    return (
      stepsDown(seen) && own === seen.before.ballot && own < higher && higher <= seen.after.seen
    );
  },
  'election-failed': ({ numbers: [count], before, after }) =>
    before.promises.length === count && after.ballot !== before.ballot,
  adopt(seen) {
    const value = proposed(seen);
    return value !== undefined && seen.text.includes(valueText(value));
  },
  'fill-gap': (seen) =>
    proposed(seen)?.request === null && seen.after.adopted[seen.numbers[0]] === undefined,
  duplicate: ({ text, after }) => after.machine.answered(requestIn(text)) !== null,
  'catch-up': ({ numbers: [from, to], before, after }) =>
    before.decided === from && after.decided === to && from < to,
  'install-snapshot': ({ numbers: [slot, learned], before, after }) =>
    before.decided === learned && (after.snapshot?.slot ?? 0) >= slot,
  'leader-stuck': (seen) => stepsDown(seen) && seen.after.decided < seen.numbers[0],
  'lease-respected': ({ before, after }) =>
    before.leaseHolder !== null && before.promised === after.promised,
  'lease-read': (seen) => proposesNothing(seen) && seen.before.leasedRound >= 0,
  'local-read': proposesNothing,
  reconfigure: ({ names, numbers, after }) =>
    after.configurations.some(
      ({ from, acceptors }) => from === numbers[0] && acceptors.join() === names.join(),
    ),
  'change-in-progress': proposesNothing,
  'change-refused': proposesNothing,
  'change-skipped': ({ numbers: [slot], after }) =>
    after.decided >= slot &&
    after.configurations.every(({ from }) => from !== slot + after.options.window),
  'leader-removed': stepsDown,
};
