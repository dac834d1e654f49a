/**
 * Keeps two worlds for each combination of facts, and hands out those that deserve a future. Each
 * level gets a fixed share of the futures however rare it is, as in fixed-effort multilevel
 * splitting (Garvels and Kroese, "A comparison of RESTART implementations", WSC 1998).
 */
import type { Rng } from '../rng.ts';
import { LIMITS } from '../turns/store.ts';
import { weightOf } from '../turns/weight.ts';
import { MOST_HOPS, type Facts, type Level } from './facts.ts';
import type { Position } from './player.ts';

/** The worlds that have the same facts. */
interface Cell {
  readonly hash: number;
  /** The one with the fewest moves. */
  shortest: Position;
  /** The one in which most of the leader's lease is left. */
  freshest: Position;
  leaseLeft: number;
  visits: number;
  picks: number;
}

/** A world is kept only after at most this many moves. */
const MOST_MOVES = 24;
/** One future of a cell in this many begins in its shortest world. */
const SHORTEST_ODDS = 3;
/** Worlds with several restarts are many, and seldom needed. */
const FEW_RESTARTS_FACTOR = 3;
/** The values that a level may keep for each of its shares; see `weightOf`. */
const WEIGHT_PER_SHARE = 6000;

export class Store {
  private readonly strata = new Map<string, Stratum>();
  /** Each stratum, as many times as its share. */
  private readonly lots: Stratum[] = [];

  /** Returns whether the facts are new, and the world is kept. */
  offer(offered: Position, facts: Facts, rng: Rng): boolean {
    if (offered.moves.length > MOST_MOVES) return false;
    return this.stratumOf(facts.level).offer(offered, facts, rng);
  }

  /** A copy of a kept world, or null if none was drawn. */
  pick(rng: Rng): Position | null {
    return this.lots[rng.below(this.lots.length)]?.pick(rng) ?? null;
  }

  private stratumOf(level: Level): Stratum {
    const key = Object.values(level).join();
    let stratum = this.strata.get(key);
    if (stratum === undefined) {
      stratum = new Stratum(WEIGHT_PER_SHARE * shareOf(level));
      this.strata.set(key, stratum);
      for (let lots = shareOf(level); lots > 0; lots--) this.lots.push(stratum);
    }
    return stratum;
  }
}

/** The cells of one level. It has its own room, or common levels would leave none for rare ones. */
class Stratum {
  private readonly byHash = new Map<number, Cell>();
  private readonly cells: Cell[] = [];
  /** By hash: the picks of cells that have made room for others. */
  private readonly formerPicks = new Map<number, number>();
  private room: number;

  constructor(room: number) {
    this.room = room;
  }

  offer(offered: Position, facts: Facts, rng: Rng): boolean {
    const { leaseLeft } = facts;
    const cell = this.byHash.get(facts.cell);
    if (cell === undefined) return this.add(offered, facts, rng);
    if (offered.moves.length < cell.shortest.moves.length) cell.shortest = copyOf(offered);
    // Among equals, each has the same chance to stay.
    const winsTie = rng.below(++cell.visits) === 0;
    if (leaseLeft > cell.leaseLeft || (leaseLeft === cell.leaseLeft && winsTie)) {
      cell.freshest = copyOf(offered);
      cell.leaseLeft = leaseLeft;
    }
    return false;
  }

  pick(rng: Rng): Position | null {
    const { cells } = this;
    let best: Cell | null = null;
    // The number of candidates is four times the square root of the number of cells.
    for (let drawn = 0; drawn * drawn < 16 * cells.length; drawn++) {
      const cell = cells[rng.below(cells.length)] as Cell;
      if (best === null || costOf(cell) < costOf(best)) best = cell;
    }
    if (best === null) return null;
    best.picks++;
    return copyOf(rng.below(SHORTEST_ODDS) === 0 ? best.shortest : best.freshest);
  }

  /** Without room, the new cell replaces a random one if that costs more. */
  private add(offered: Position, { cell: hash, leaseLeft }: Facts, rng: Rng): boolean {
    const { cells, byHash, formerPicks } = this;
    const picks = formerPicks.get(hash) ?? 0;
    const cell = { hash, shortest: offered, freshest: offered, leaseLeft, visits: 1, picks };
    const place = this.room > 0 ? cells.length : rng.below(cells.length);
    const rival = cells[place];
    if (rival !== undefined && costOf(rival) <= costOf(cell)) return false;
    const weight = weightOf(offered.world, LIMITS.weightOfOne);
    if (weight === Infinity) return false;
    if (rival === undefined) {
      this.room -= weight;
    } else {
      byHash.delete(rival.hash);
      formerPicks.set(rival.hash, rival.picks);
    }
    cell.shortest = copyOf(offered);
    cell.freshest = cell.shortest;
    cells[place] = cell;
    byHash.set(hash, cell);
    return true;
  }
}

/** A leader that still serves and a rival that has begun are each a step towards a stale read. */
function shareOf({ serves, ahead, restarts }: Level): number {
  const hasRival = ahead > 0;
  const steps = Number(serves) + Number(hasRival) + Number(serves && hasRival);
  return (1 << steps) * (restarts > 1 ? 1 : FEW_RESTARTS_FACTOR);
}

/** One more move halves a cell's futures, and so do two hops less of the lease. */
function costOf({ picks, shortest, leaseLeft }: Cell): number {
  return (picks + 2) * (1 << (shortest.moves.length + ((MOST_HOPS - leaseLeft) >> 1)));
}

function copyOf(position: Position): Position {
  return { ...position, world: position.world.fork() };
}
