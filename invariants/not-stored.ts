/** What follows when a node counts a message whose content is not on its sender's disk. */
import type { Finding, Warning, WorldView } from '../sim/engine/index.ts';

export const NOT_STORED = 'counted-not-stored';

/** A checker that keeps its first warning. */
export interface Suspecting {
  suspicion: Warning | null;
}

/**
 * Returns the finding for a built-in protocol, and otherwise keeps it as a warning. A user's
 * variant may be safe in another way, for example by staying silent after a restart.
 */
export function notStored(
  world: WorldView,
  checker: Suspecting,
  finding: Finding | null,
): Finding | null {
  if (finding === null || ('isBuiltIn' in world.protocol && world.protocol.isBuiltIn === true)) {
    return finding;
  }
  checker.suspicion ??= { ...finding, id: NOT_STORED };
  return null;
}

export function suspicionsOf(checkers: readonly Partial<Suspecting>[]): Warning[] {
  return checkers.flatMap(({ suspicion }) => suspicion ?? []);
}
