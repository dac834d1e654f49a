/** `eventfd`: a descriptor that holds a count. */
import { E, O, POLL } from '../abi.ts';
import { addDescriptor, BaseFile, expectFlags } from '../files/open-file.ts';
import type { Calls, Thread } from '../kernel.ts';

const EFD_SEMAPHORE = 1;
const LARGEST = 0xffff_ffff_ffff_fffen;

export class EventFile extends BaseFile {
  readonly hasNoData = true;
  private count: bigint;
  private readonly isSemaphore: boolean;

  constructor(count: number, flags: number) {
    super(O.RDWR | (flags & O.NONBLOCK));
    this.count = BigInt(count >>> 0);
    this.isSemaphore = (flags & EFD_SEMAPHORE) !== 0;
  }
  override read({ kernel }: Thread, length: number): Uint8Array | number {
    if (length < 8) return E.INVAL;
    if (this.count === 0n) return E.AGAIN;
    const bytes = Buffer.allocUnsafe(8);
    bytes.writeBigUInt64LE(this.isSemaphore ? 1n : this.count);
    if (this.count === LARGEST) this.notify(kernel);
    this.count -= bytes.readBigUInt64LE();
    // A writer may wait for room.
    kernel.hasChanged = true;
    return bytes;
  }
  override write({ kernel }: Pick<Thread, 'kernel'>, bytes: Buffer): number {
    if (bytes.length !== 8 || bytes.readBigUInt64LE() > LARGEST) return E.INVAL;
    if (this.count + bytes.readBigUInt64LE() > LARGEST) return E.AGAIN;
    this.count += bytes.readBigUInt64LE();
    this.notify(kernel);
    return 8;
  }
  override readiness(): number {
    return (this.count > 0n ? POLL.IN : 0) | (this.count < LARGEST ? POLL.OUT : 0);
  }
}

export const counterCalls = {
  eventfd: ({ process }, count) => addDescriptor(process, new EventFile(count, 0)),
  eventfd2({ process }, count, flags) {
    expectFlags(flags, EFD_SEMAPHORE | O.NONBLOCK | O.CLOEXEC);
    return addDescriptor(process, new EventFile(count, flags), flags);
  },
} satisfies Calls;
