/** `staggered_starts`: delays instances, because real processes seldom start in one millisecond. */
import { isService, type NodeSpec } from './shared-start.ts';

/** Less than the default latency, so a neighbour usually listens when a connection reaches it. */
const STAGGER_MS = 3;

/** How long after the first instance of its program this one starts. */
export function staggerMs(
  spec: NodeSpec & { readonly pipe?: unknown },
  specs: readonly NodeSpec[],
): number {
  // Schism drives these itself, and may write to their input at once.
  const isDriven = spec.pipe !== undefined || spec.role?.ready === 'client';
  if (isDriven || isService(spec)) return 0;
  return STAGGER_MS * specs.filter(({ program }) => program === spec.program).indexOf(spec);
}
