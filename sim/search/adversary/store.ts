/**
 * Keeps rare positions, in four tables of cells: by the conflicts between correct nodes, by these
 * and the ages of their locks, by the effects of lies, and by pairs of kinds of steps.
 */
import { isEqual } from '../../engine/index.ts';
import type { Knowledge } from './knowledge.ts';
import type { Position } from './position.ts';

/** Forks share much of what counts here, so the real memory is less. */
export const STORE_BYTES = 80_000_000;
const CELLS_PER_TABLE = 2000;
const KEPT_PER_CELL = 8;
/** A pick takes the best of √(this × cells), so that common cells still get some attempts. */
const CANDIDATES_FACTOR = 2;
/**
 * The shortest histories of a cell may all be dead ends, so a longer one sometimes replaces one.
 */
const LONGER = { percent: 30, factor: 1.3 };

interface Kept {
  readonly position: Position;
  readonly bytes: number;
  holders: number;
}

interface Cell {
  readonly key: number;
  readonly kept: Kept[];
  visits: number;
  picks: number;
}

class Table {
  readonly cells: Cell[] = [];
  private readonly byKey = new Map<number, Cell>();

  /** Undefined if the table is full. */
  cellOf(key: number): Cell | undefined {
    if (!this.byKey.has(key) && this.cells.length < CELLS_PER_TABLE) {
      const cell = { key, kept: [], visits: 0, picks: 0 };
      this.byKey.set(key, cell);
      this.cells.push(cell);
    }
    return this.byKey.get(key);
  }
}

export class Store {
  bytes = 0;
  private readonly knowledge: Knowledge;
  private readonly byConflicts = [new Table(), new Table()];
  private readonly byPairs = new Table();
  private readonly byEffects = new Table();
  private readonly tables = [...this.byConflicts, this.byEffects, this.byPairs];

  constructor(knowledge: Knowledge) {
    this.knowledge = knowledge;
  }

  /** Counts a visit to the position's cells. Each keeps a few of the shortest ways to it. */
  offer(position: Position): void {
    let copy: Kept | undefined;
    for (const { kept } of this.visit(position)) {
      const place = this.placeFor(position, kept);
      if (place < 0) continue;
      const bytes = copy?.bytes ?? position.measure();
      if (position.world.isOver) return;
      copy ??= { position: position.fork(), bytes, holders: 0 };
      copy.holders++;
      this.release(kept[place]);
      kept[place] = copy;
    }
    this.bytes += copy?.bytes ?? 0;
    while (this.bytes > STORE_BYTES) this.evict();
  }

  /** A fork of a position that is rare and few steps deep, if one was drawn. */
  pick(): Position | undefined {
    const { knowledge } = this;
    const table = knowledge.dice.oneOf(this.tables);
    let best: { cell: Cell; kept: Kept; cost: number } | undefined;
    for (const cell of this.candidatesIn(table)) {
      const kept = knowledge.dice.anyOf(cell.kept);
      if (kept === undefined) continue;
      const { length } = kept.position.world;
      const visits = table === this.byPairs ? knowledge.visitsOf(cell.key) : cell.visits;
      const cost = (visits + cell.picks) * (1 + length);
      if (best === undefined || cost < best.cost) best = { cell, kept, cost };
    }
    if (best === undefined) return undefined;
    best.cell.picks++;
    knowledge.bytesRead += best.kept.bytes;
    return best.kept.position.fork();
  }

  /**
   * The place that a position gets in a cell, or -1. The shortest ways to a cell mostly have the
   * same Byzantine nodes, while a flaw may need others, so all Byzantine nodes get equal shares
   * first.
   */
  private placeFor(position: Position, kept: readonly Kept[]): number {
    const { dice } = this.knowledge;
    if (kept.length < KEPT_PER_CELL) return kept.length;
    const place = dice.below(KEPT_PER_CELL);
    const rival = (kept[place] as Kept).position;
    const shareOf = (one: Position): number =>
      kept.filter((other) => isEqual(one.liarIds, other.position.liarIds)).length;
    if (!isEqual(position.liarIds, rival.liarIds) && shareOf(position) + 1 !== shareOf(rival))
      return shareOf(position) < shareOf(rival) ? place : -1;
    const factor = dice.percent(LONGER.percent) ? LONGER.factor : 1;
    return position.world.length < rival.world.length * factor ? place : -1;
  }

  private visit(position: Position): Cell[] {
    const { knowledge } = this;
    const nodes = position.world.correctNodes.map(({ state, index }) => {
      const seen = position.observe(index);
      return { state: state ?? {}, epoch: seen?.epoch ?? 0, hasDecided: (seen?.decided ?? 0) > 0 };
    });
    const keys = knowledge.conflicts.cellsOf(nodes);
    const cells = this.byConflicts.map((table, i) => table.cellOf(keys[i] as number));
    // Staying in a cell does not make it more common.
    for (const [i, cell] of cells.entries())
      if (cell && cell.key !== position.cells[i]) cell.visits++;
    position.cells = keys;
    for (const effect of new Set(position.newEffects.splice(0))) {
      const cell = this.byEffects.cellOf(effect);
      if (cell !== undefined) cell.visits++;
      cells.push(cell);
    }
    const pairs = position.newPairs.splice(0);
    const rarer = (a: number, b: number): number =>
      knowledge.visitsOf(b) < knowledge.visitsOf(a) ? b : a;
    if (pairs.length > 0) cells.push(this.byPairs.cellOf(pairs.reduce(rarer)));
    return cells.filter((cell) => cell !== undefined);
  }

  private candidatesIn({ cells }: Table): Cell[] {
    const candidates: Cell[] = [];
    while (candidates.length * candidates.length < CANDIDATES_FACTOR * cells.length) {
      candidates.push(this.knowledge.dice.oneOf(cells));
    }
    return candidates;
  }

  /** May take the longest history from a random cell. A rare cell mostly keeps its only one. */
  private evict(): void {
    const { dice } = this.knowledge;
    const { cells } = dice.oneOf(this.tables);
    const kept = cells[dice.below(CELLS_PER_TABLE)]?.kept;
    if (kept === undefined) return;
    if (dice.below(KEPT_PER_CELL * KEPT_PER_CELL) >= kept.length * kept.length) return;
    kept.sort((a, b) => a.position.world.length - b.position.world.length);
    this.release(kept.pop());
  }

  private release(kept: Kept | undefined): void {
    if (kept !== undefined && --kept.holders === 0) this.bytes -= kept.bytes;
  }
}
