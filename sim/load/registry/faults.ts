/** The kinds of fault that a scenario can use, with what each does and how it ends. */
import { faultKinds, writableKinds } from '../../faults/index.ts';

export interface FaultEntry {
  readonly kind: string;
  /** One sentence. */
  readonly title: string;
  /** What happens when the fault ends, or null if it has no duration. */
  readonly ends: string | null;
}

/** In the order in which they are listed to users. */
export const faults: readonly FaultEntry[] = writableKinds.map((kind) => {
  const { title, ends } = faultKinds[kind];
  return { kind, title, ends };
});
