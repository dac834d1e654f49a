/** Every kind of fault that a scenario can write: what it does and how it ends. */
import { faultKinds, writableKinds } from '../faults/index.ts';

export interface FaultEntry {
  readonly kind: string;
  /** One sentence. */
  readonly title: string;
  /** What its end means; null: there is nothing to end. */
  readonly ends: string | null;
}

/** In the order in which people look for them. */
export const faults: readonly FaultEntry[] = writableKinds.map((kind) => {
  const { title, ends } = faultKinds[kind];
  return { kind, title, ends };
});
