/** Joins the pieces of a pickle or MessagePack. Only its end shows that they belong together. */
import { encodedText } from './encoded.ts';
import { textOf, type DecodedMessage } from './message.ts';

/** Each further piece is decoded from the start of its message. */
const MOST_PIECES = 64;
/** A pickle, map or list begins after a length or a kind, or there are too few bytes to tell. */
const MAY_BEGIN = /^(?:(?:.{0,2}|.{4,5}|.{8})[\x80-\x9f\xdc-\xdf]|.{1,8}$)/s;

interface Piece {
  readonly data: string;
  /** For each of its messages, the text that it has once the whole is known. */
  readonly labels: { text?: string }[];
}

/** One direction of a connection. */
export class Pieces {
  private held: Piece[] = [];

  /** Whether the data ends a message. If so, the last piece before it now has the whole text. */
  endWith(data: string): boolean {
    // The first may be a greeting in another format.
    for (const from of new Set([0, this.held.length - 1])) {
      const pieces = this.held.slice(from);
      const labels = pieces.flatMap((one) => one.labels);
      const bytes = pieces.map((one) => one.data).join('') + data;
      const text = labels.length > 0 && MAY_BEGIN.test(bytes) && encodedText(bytes);
      if (!text) continue;
      for (const one of labels)
        one.text = one === labels.at(-1) ? text : '(part of the next message)';
      this.held = [];
      return true;
    }
    return false;
  }

  /** `alone`: how the data reads unless it turns out to be a piece. */
  hold(data: string, alone: readonly DecodedMessage[]): readonly DecodedMessage[] {
    const mayBegin = MAY_BEGIN.test(data) && textOf(data) === null;
    const isWhole = mayBegin && encodedText(data) !== null;
    if (isWhole || this.held.length === MOST_PIECES) this.held = [];
    if (isWhole || (this.held.length === 0 && !mayBegin)) return alone;
    const labels: Piece['labels'] = [];
    this.held.push({ data, labels });
    return alone.map((one) => {
      if (one.part === 'rest') return one;
      const label: { text?: string } = {};
      labels.push(label);
      const isPartial = () => label.text === undefined && one.isPartial?.() === true;
      return { ...one, text: () => label.text ?? one.text(), isPartial };
    });
  }
}
