/** How terms begin: extended Raft paper, §5.1; Ongaro's dissertation, §9.6 for Pre-Vote. */
import { mix, type Finding, type WorldView } from '../../../sim/engine/index.ts';
import type { RaftState } from '../state.ts';
import { NONE, nodeIdOf } from '../../../invariants/index.ts';
import { raftInvariant, type Change, type Checker } from './watch.ts';

export const stableTerm = raftInvariant(
  {
    id: 'raft/stable-term',
    title: 'only a candidate starts a term: no server is in a term that had no candidate',
    source: 'Raft (extended), §5.1; dissertation, §9.6: pre-votes do not change the term',
  },
  (world) => new StableTerm(highestTerm(world), NONE, NONE),
);

class StableTerm implements Checker {
  /** The highest term that had a candidate, or the highest initial term. */
  private begun: number;
  /** The candidate of that term, and the event in which it started the election. */
  private node: number;
  private event: number;

  constructor(begun: number, node: number, event: number) {
    this.begun = begun;
    this.node = node;
    this.event = event;
  }

  onTerm({ world, node, state }: Change): Finding | null {
    const { role, currentTerm } = state;
    if (currentTerm <= this.begun) return null;
    if (role !== 'candidate' && role !== 'leader') return this.crept(world, node, state);
    this.begun = currentTerm;
    this.node = node;
    this.event = world.eventIndex;
    return null;
  }

  fork(): Checker {
    return new StableTerm(this.begun, this.node, this.event);
  }

  hash(): number {
    return mix(0, this.begun);
  }

  private crept(world: WorldView, node: number, { currentTerm, role }: RaftState): Finding {
    const name = nodeIdOf(world, node);
    const { begun, event } = this;
    const last =
      this.node === NONE
        ? { text: `no server has been a candidate in a term above ${begun}` }
        : {
            text:
              `${nodeIdOf(world, this.node)} was a candidate in term ${begun}, the highest so ` +
              'far',
            node: nodeIdOf(world, this.node),
            event,
          };
    return {
      message: `${name} is in term ${currentTerm}, in which no server has been a candidate`,
      facts: [
        last,
        { text: `${name} is ${role} in term ${currentTerm}`, node: name, event: world.eventIndex },
      ],
    };
  }
}

function highestTerm(world: WorldView): number {
  let highest = 0;
  for (const { state } of world.nodes) {
    if (state !== null) highest = Math.max(highest, (state as RaftState).currentTerm);
  }
  return highest;
}
