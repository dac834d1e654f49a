/** Chooses the side of each reign: a candidate, and a quorum as that candidate counts it. */
import { shuffled } from '../../faults/index.ts';
import { PERCENT } from './odds.ts';
import type { Setting } from './setting.ts';

export class Sides {
  private readonly setting: Setting;
  /** The last side that had a leader. */
  private previous: readonly number[] = [];
  /** Its last message went to this node, which may be the only one that has a vote or decision. */
  private foremost = -1;

  constructor(setting: Setting) {
    this.setting = setting;
  }

  get isFirst(): boolean {
    return this.previous.length === 0;
  }

  candidate(): number {
    const { driver, cluster } = this.setting;
    const voters = cluster.all.filter((node) => cluster.isVoter(node));
    const outsiders = voters.filter((node) => !this.previous.includes(node));
    if (outsiders.length > 0 && driver.percent(PERCENT.outsider)) return driver.oneOf(outsiders);
    return driver.oneOf(voters.length > 0 ? voters : cluster.all);
  }

  sideOf(candidate: number): number[] {
    const { driver, cluster, style } = this.setting;
    const side = [candidate, ...this.missingVoters(candidate, [candidate])];
    const others = cluster.all.filter((node) => !side.includes(node));
    if (others.length === 0 || driver.percent(style.wholeCluster)) return [...side, ...others];
    return driver.percent(PERCENT.spareNode) ? [...side, driver.oneOf(others)] : side;
  }

  /** Further nodes, with which `side` has a quorum of each group of voters that `leader` knows. */
  missingVoters(leader: number, side: readonly number[]): number[] {
    const { driver, cluster, style } = this.setting;
    const avoids = driver.percent(style.avoidance);
    const rank = (node: number): number =>
      avoids ? Number(this.previous.includes(node)) + Number(node === this.foremost) : 0;
    const added: number[] = [];
    for (const { voters, quorum } of cluster.electoratesOf(leader)) {
      const absent = voters.filter((node) => !side.includes(node) && !added.includes(node));
      const needed = Math.max(0, quorum - (voters.length - absent.length));
      const ranked = shuffled(absent.length, (bound) => driver.below(bound))
        .map((place) => absent[place] as number)
        .toSorted((a, b) => rank(a) - rank(b));
      added.push(...ranked.slice(0, needed));
    }
    return added;
  }

  /** Notes a side that has had a leader, at the end of its reign. */
  remember(side: readonly number[]): void {
    this.previous = side;
    this.foremost = this.setting.driver.lastReceiver;
  }
}
