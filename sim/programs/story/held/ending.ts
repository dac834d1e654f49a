/** What is known at the end of a failed run, and the phrases that all lines about it share. */
import type { World } from '../../../engine/index.ts';
import type { Holdings } from '../../cluster/index.ts';
import type { Connection } from '../connection.ts';
import { STUCK_US } from '../exchange.ts';
import type { Line } from '../timeline.ts';

export interface Ending {
  readonly world: World;
  /** By their keys. */
  readonly connections: ReadonlyMap<string, Connection>;
  /** The names of SQL connections in the story: `api#2`. */
  readonly labels: ReadonlyMap<Connection, string>;
  /** By node, for the user's programs that are running. */
  readonly holdings: ReadonlyMap<number, Holdings>;
  readonly isHang: boolean;
}

export interface HeldLines {
  /** The lines of the story that the texts refer to. */
  readonly lines: readonly Line[];
  /** Call this when those lines have their places. */
  texts(): string[];
}

/** What began later belongs to work that was still going on. */
export const isOld = ({ world }: Ending, us: number): boolean => world.now - us >= STUCK_US;

/** ` (api.ts:12)` */
export const placed = (place: string | null | undefined): string => (place ? ` (${place})` : '');

const LONGEST = 200;

export const cut = (text: string): string =>
  text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text;

const MOST = 3;

/** A leak repeats itself, so lines that differ only in times and counts are told once. */
export function fewOf(texts: readonly string[], what: string): string[] {
  const groups = new Map<string, string[]>();
  for (const text of texts) {
    const shape = text.replaceAll(/(?<![:\d])\d+/g, '');
    groups.set(shape, [...(groups.get(shape) ?? []), text]);
  }
  const all = [...groups.values()];
  const shown = all
    .slice(0, MOST)
    .map(([first, ...more]) => `${first}${more.length > 0 ? ` (and ${more.length} similar)` : ''}`);
  const left = all.slice(MOST).flat().length;
  return left === 0 ? shown : [...shown, `… and ${left} more ${what}`];
}
