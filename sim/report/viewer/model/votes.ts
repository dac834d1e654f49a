/** A vote names a digest or a ballot. The picture shows the value that this stands for. */
import { distinctText } from '../../../../protocols/common/index.ts';
import { isMapping, type PanelCell } from '../../../engine/index.ts';

export interface Vote {
  readonly at: number;
  readonly epoch: number;
  /** '' if the position and the epoch identify the value. */
  readonly digest: string;
}

/** PBFT's Prepare and Commit, and the Accepted of Paxos. Null for any other message. */
export function voteIn(payload: unknown): Vote | null {
  if (!isMapping(payload)) return null;
  const { type, sequence, view, digest, slot, ballot } = payload;
  if (type === 'Accepted') return { at: Number(slot), epoch: Number(ballot), digest: '' };
  if ((type !== 'Prepare' && type !== 'Commit') || typeof digest !== 'string') return null;
  return { at: Number(sequence), epoch: Number(view), digest };
}

/** What PBFT's panel shows in place of a request that the replica does not have. */
export const isPlaceholder = (text: string): boolean =>
  text === 'votes only' || text === 'digest only';

interface Row {
  readonly cells: ReadonlyMap<number | string, PanelCell>;
}

/** '' if no log has the value. A forged vote may name another digest than its sender's. */
export function votedValue(
  vote: Vote,
  voter: number,
  rows: readonly Row[],
  rivals: readonly PanelCell[] = [],
): string {
  const { at, epoch, digest } = vote;
  const cells = (digest === '' ? [rows[voter]] : rows).flatMap((row) => row?.cells.get(at) ?? []);
  const matching = cells.filter((cell) =>
    digest === '' ? cell.epoch === epoch : cell.content === digest,
  );
  const cell = matching.find(({ text }) => !isPlaceholder(text));
  return cell === undefined ? '' : distinctText(cell, rivals);
}

export interface Quorum {
  readonly word: string;
  readonly has: number;
  readonly needs: number;
}

/** More dots than this cannot be counted at a glance. */
const MOST_DOTS = 9;

/** Reads one of a cell's `counts`, such as `accepted 1/2`. Null if it has another form. */
export function quorumIn(count: string): Quorum | null {
  const [, word, has, needs] = /^(.+) (\d+)\/(\d+)$/.exec(count) ?? [];
  if (word === undefined || Number(needs) > MOST_DOTS) return null;
  return { word, has: Number(has), needs: Number(needs) };
}
