/** People share pages, so the secrets in a page's trace and story are masked. */
import { maskedValue, mayHaveSecrets, secretMask } from '../../support/io/index.ts';
import { frame, frameHead, joinParts, magic, traceEncoder, unpack } from '../../trace/index.ts';
import { walkFrames } from './model/frames.ts';

/** The trace must be valid. Frames without a secret keep their bytes. */
export function maskedTrace(bytes: Uint8Array): Uint8Array {
  const mask = secretMask();
  const parts = walkFrames(bytes).frames.map(({ type, start, end }) => {
    const payload = bytes.subarray(start, end);
    // Decoding is slow, and most frames have nothing to mask.
    if (!mayHaveSecrets(payload)) return bytes.subarray(start - frameHead, end);
    return frame(type, traceEncoder().encode(maskedValue(unpack(payload), mask)));
  });
  return joinParts([magic, ...parts]);
}
