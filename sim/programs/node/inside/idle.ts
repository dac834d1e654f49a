/** Whether anything keeps a program alive. Node exits when nothing does. */
import type { Running } from './running.ts';

interface Input {
  readonly readableFlowing: boolean | null;
  listenerCount(name: string): number;
}

/** Reading standard input keeps a process alive, even if no input ever arrives. */
function reads({ own }: Running): boolean {
  const stdin = Object.getOwnPropertyDescriptor(own.process, 'stdin')?.value as Input | undefined;
  return (
    stdin !== undefined && (stdin.readableFlowing === true || stdin.listenerCount('readable') > 0)
  );
}

export function isWaiting(it: Running): boolean {
  if (it.timers.keepAlive || it.syncs.count > 0) return true;
  for (const server of it.servers.values()) if (server.holds !== false) return true;
  for (const { holds, link } of it.sockets.values()) if (holds && link.isActive) return true;
  for (const one of it.holding) if (one.holds) return true;
  return reads(it);
}
