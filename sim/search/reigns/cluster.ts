/** What reigns know of the nodes. They read only what `observe` returns. */
import type { World } from '../../engine/index.ts';
import { fieldOf } from '../../progress/index.ts';
import { observationOf } from '../observation.ts';

export interface Electorate {
  readonly voters: readonly number[];
  readonly quorum: number;
}

export class Cluster {
  readonly all: readonly number[];
  /** Its quorums are larger than a majority, as in a protocol that tolerates lies. */
  readonly hasLargeQuorums: boolean;
  /**
   * The view decides who leads, as in PBFT, so several nodes must time out to replace a leader.
   * Such a protocol has a leader before any election, or large quorums.
   */
  readonly rotatesLeaders: boolean;
  private readonly world: World;
  private readonly quorum: number;

  /** `quorum` is the size of a quorum of all nodes. */
  constructor(world: World, quorum: number) {
    this.world = world;
    this.quorum = quorum;
    this.all = [...world.nodes.keys()];
    const beginsWithLeader = this.all.some((node) => this.leads(node) && this.epochOf(node) === 0);
    this.hasLargeQuorums = quorum > majorityOf(this.all);
    this.rotatesLeaders = beginsWithLeader || this.hasLargeQuorums;
  }

  leads(node: number): boolean {
    return observationOf(this.world, node)?.leads === true;
  }

  epochOf(node: number): number {
    return observationOf(this.world, node)?.epoch ?? 0;
  }

  latestEpochOf(nodes: readonly number[]): number {
    return Math.max(...nodes.map((node) => this.epochOf(node)));
  }

  /** The last position that a correct node has decided. */
  decided(): number {
    const { world } = this;
    const positions = world.correctNodes.map(({ index }) => observationOf(world, index)?.decided);
    return Math.max(0, ...positions.map((position) => position ?? 0));
  }

  /** The votes of each correct node. An entry stays the same object until its node votes. */
  votes(): unknown[] {
    return this.world.correctNodes.map(({ index }) => fieldOf(this.world, index, 'accepted'));
  }

  /** The groups of voters, as this node knows them. */
  electoratesOf(node: number): Electorate[] {
    const { actorIndex } = this.world;
    const seen = observationOf(this.world, node);
    if (seen?.electorates === undefined) return [{ voters: this.all, quorum: this.quorum }];
    return seen.electorates.map((group) => {
      const indices = group.flatMap((id) => actorIndex.get(id) ?? []);
      const voters = indices.filter((index) => this.all.includes(index));
      return { voters, quorum: seen.quorum ?? majorityOf(voters) };
    });
  }

  /** Whether this node takes itself for a voter. */
  isVoter(node: number): boolean {
    return this.electoratesOf(node).some(({ voters }) => voters.includes(node));
  }
}

function majorityOf(nodes: readonly number[]): number {
  return (nodes.length >> 1) + 1;
}
