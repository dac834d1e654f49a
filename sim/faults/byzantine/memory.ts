/** What the adversary has seen: messages by type, and the content behind each signature. */
import type { Payload, Plain, Signature } from '../../engine/index.ts';
import { typeOf } from './structure.ts';

/** For each type, only the oldest and the latest messages are kept. */
const OLDEST = 4;
const LATEST = 8;

export interface Seen {
  readonly from: number;
  readonly payload: Payload;
}

export class Memory {
  private byType = new Map<string, readonly Seen[]>();
  private signatures = new Map<string, Plain>();

  saw(from: number, payload: Payload): void {
    const type = typeOf(payload);
    const seen = this.byType.get(type) ?? [];
    // A broadcast is one message.
    if (seen.at(-1)?.payload === payload) return;
    const kept = seen.length < OLDEST + LATEST ? seen : seen.toSpliced(OLDEST, 1);
    this.byType.set(type, [...kept, { from, payload }]);
  }

  signed(signature: Signature, payload: Plain): void {
    this.signatures.set(signatureKey(signature), payload);
  }

  /** Those of one type are in the order in which they were sent. Answers to clients count too. */
  get messages(): readonly Seen[] {
    return [...this.byType.values()].flat();
  }

  ofType(type: string): readonly Seen[] {
    return this.byType.get(type) ?? [];
  }

  /** The signed content, or undefined if this signature was never made. */
  signedBy(signature: Signature): Plain | undefined {
    return this.signatures.get(signatureKey(signature));
  }

  fork(): Memory {
    const copy = new Memory();
    copy.byType = new Map(this.byType);
    copy.signatures = new Map(this.signatures);
    return copy;
  }
}

export function signatureKey({ signer, tag }: Signature): string {
  return `${signer}/${tag}`;
}
