/** People share pages, so the secrets in a page's trace and story are masked. */
import { mayHaveSecrets, secretMask } from '../../support/io/index.ts';
import {
  frame,
  frameHead,
  joinParts,
  magic,
  traceDecoder,
  traceEncoder,
} from '../../trace/index.ts';
import { walkFrames } from './model/frames.ts';

/** Masks every string in a value. Returns the same object if nothing changes. */
export function maskedValue<T>(value: T, mask = secretMask()): T {
  if (typeof value === 'string') return mask(value) as T;
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value;
  const entries = Object.entries(value) as [string, unknown][];
  const masked = entries.map(([key, one]) => [key, maskedValue(one, mask)] as const);
  if (masked.every(([, one], index) => Object.is(one, entries[index]?.[1]))) return value;
  return (Array.isArray(value) ? masked.map(([, one]) => one) : Object.fromEntries(masked)) as T;
}

/** The trace must be valid. Frames without a secret keep their bytes. */
export function maskedTrace(bytes: Uint8Array): Uint8Array {
  const mask = secretMask();
  const parts = walkFrames(bytes).frames.map(({ type, start, end }) => {
    const payload = bytes.subarray(start, end);
    // Decoding is slow, and most frames have nothing to mask.
    if (!mayHaveSecrets(payload)) return bytes.subarray(start - frameHead, end);
    return frame(type, traceEncoder().encode(maskedValue(traceDecoder().decode(payload), mask)));
  });
  return joinParts([magic, ...parts]);
}
