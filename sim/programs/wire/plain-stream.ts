/** A connection in a program's own protocol. Requests and replies cannot be matched there. */
import { jsonFrames, jsonMessageText } from '../../support/values/index.ts';
import { encodedText } from './encoded.ts';
import { cut, LONGEST_BODY, notice, REST, textOf, type DecodedMessage } from './message.ts';
import { payloadText, type BinaryText } from './payload.ts';
import { Pieces } from './pieces.ts';

/** A JSON message that has begun. */
interface Begun {
  bytes: string;
  text: string | null;
}

/** Each further piece is scanned from the start of its message. */
const LONGEST_BEGUN = 1_000_000;

export class PlainStream {
  /** By direction. */
  private readonly begun = new Map<boolean, Begun>();
  private readonly pieces = { up: new Pieces(), down: new Pieces() };

  read(data: string, up: boolean, binaryText?: BinaryText): readonly DecodedMessage[] {
    const pieces = up ? this.pieces.up : this.pieces.down;
    if (!this.begun.has(up) && textOf(data) === null && binaryText?.(data))
      return this.fresh(data, up, binaryText);
    if (!pieces.endWith(data)) return pieces.hold(data, this.next(data, up, binaryText));
    this.begun.delete(up);
    return [REST];
  }

  private next(data: string, up: boolean, binaryText?: BinaryText): readonly DecodedMessage[] {
    const begun = this.begun.get(up);
    this.begun.delete(up);
    const whole = begun && begun.bytes.length < LONGEST_BEGUN && jsonFrames(begun.bytes + data);
    if (!whole) return this.fresh(data, up, binaryText);
    const [first, ...others] = whole.messages.map(jsonMessageText);
    if (first !== undefined) {
      begun.text = first;
      return [REST, ...this.messages(others, whole.rest, up)];
    }
    begun.bytes = whole.rest;
    this.begun.set(up, begun);
    return [REST];
  }

  private fresh(data: string, up: boolean, binaryText?: BinaryText): DecodedMessage[] {
    const isText = textOf(data) !== null;
    const described = isText ? null : (binaryText?.(data) ?? encodedText(data));
    if (typeof described === 'string') return notice(described);
    const frames = jsonFrames(data);
    if (frames !== null)
      return this.messages(frames.messages.map(jsonMessageText), frames.rest, up);
    return (isText ? data.split('\n') : [data]).flatMap((line) => notice(payloadText(line)));
  }

  private messages(texts: readonly string[], rest: string, up: boolean): DecodedMessage[] {
    const whole = texts.flatMap((text) => notice(cut(text, LONGEST_BODY)));
    if (rest === '') return whole;
    const begun: Begun = { bytes: rest, text: null };
    this.begun.set(up, begun);
    const text = () => cut(begun.text ?? payloadText(begun.bytes), LONGEST_BODY);
    const isPartial = () => begun.text === null;
    return [...whole, { name: 'Data', words: '', text, part: 'notice', isPartial }];
  }
}
