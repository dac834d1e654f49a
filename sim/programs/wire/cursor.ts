/** Reads bytes that any program may have written. */

/** The data ends within a value. */
export class Incomplete extends Error {}

/** Longer messages are shown as bytes. */
export const MOST_DECODED = 1_000_000;

export class Cursor {
  at = 0;
  private readonly data: Buffer;

  constructor(bytes: string) {
    this.data = Buffer.from(bytes, 'latin1');
  }
  get left(): number {
    return this.data.length - this.at;
  }
  take(length: number): Buffer {
    if (length < 0 || this.at + length > MOST_DECODED) throw new RangeError('bad length');
    if (length > this.left) throw new Incomplete();
    return this.data.subarray(this.at, (this.at += length));
  }
  byte(): number {
    return this.take(1).readUInt8();
  }
  line(): string {
    return this.take(this.data.indexOf(10, this.at) + 1 - this.at)
      .toString()
      .trimEnd();
  }
}

export const bigEndian = (bytes: Uint8Array): bigint =>
  BigInt(`0x0${Buffer.from(bytes).toString('hex')}`);
