/** The open watchers of `fs.watch`, to which the system calls report their changes. */
import { running } from '../../runtime.ts';

export interface Change {
  readonly kind: 'rename' | 'change';
  readonly path: string;
}

export const WATCHERS = 'fs.watch';

export function reportChange(kind: Change['kind'], path: string): void {
  const watchers = running().own.modules.get(WATCHERS) as Set<(change: Change) => void> | undefined;
  for (const watcher of watchers ?? []) watcher({ kind, path });
}
