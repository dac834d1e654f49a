/** Election Safety: extended Raft paper, Figure 3. */
import { finish, mix, type Finding } from '../../sim/engine/index.ts';
import { nodeIdOf } from '../nodes.ts';
import type { Change, Checker, Implementation, Property } from './server.ts';

/** The node first seen to lead a term, and the event after which it did. */
interface Election {
  readonly node: number;
  readonly event: number;
}

export const electionSafety: Property = {
  id: 'raft/election-safety',
  title: 'at most one leader is elected in a term',
  source: 'Raft (extended), Figure 3, §5.2',
  needs: 'leader',
  check: (raft) => new ElectionSafety(raft, new Map()),
};

class ElectionSafety implements Checker {
  private readonly raft: Implementation;
  /** By term, back to the lowest term in which a server can still be elected. */
  private readonly elections: Map<number, Election>;

  constructor(raft: Implementation, elections: Map<number, Election>) {
    this.raft = raft;
    this.elections = elections;
  }

  onElected({ world, node, state }: Change): Finding | null {
    const term = state.currentTerm;
    const first = this.elections.get(term);
    const second = { node, event: world.eventIndex };
    if (first === undefined) {
      this.forget(this.raft.lowestTerm(world));
      this.elections.set(term, second);
      return null;
    }
    if (first.node === node) return null;
    const who = `${nodeIdOf(world, first.node)} and ${nodeIdOf(world, node)}`;
    return {
      message: `${who} were both elected leader of term ${term}`,
      facts: [first, second].map((election) => ({
        text: `${nodeIdOf(world, election.node)} becomes leader of term ${term}`,
        node: nodeIdOf(world, election.node),
        event: election.event,
      })),
    };
  }

  fork(): Checker {
    return new ElectionSafety(this.raft, new Map(this.elections));
  }

  hash(place = (node: number) => node): number {
    let sum = 0;
    for (const [term, { node }] of this.elections) {
      sum = (sum + finish(mix(term, place(node)))) | 0;
    }
    return sum;
  }

  private forget(belowTerm: number): void {
    for (const term of this.elections.keys()) if (term < belowTerm) this.elections.delete(term);
  }
}
