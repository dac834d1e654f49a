/** The built viewer: it must exist, and a page of it is written or served. */
import { isBuilt } from '../../report/viewer/index.ts';
import { ExitCode, UsageError, writeWhole, type Session } from '../terminal/index.ts';
import type { ViewFlags } from './flags.ts';

export function requirePage(): void {
  if (isBuilt()) return;
  throw new UsageError('the viewer is not built; run: npm run viewer:build');
}

/** For a page that needs nothing but itself. It never overwrites one of `inputs`. */
export async function deliverPage(
  page: string,
  flags: ViewFlags,
  session: Session,
  inputs: readonly string[] = [],
): Promise<ExitCode> {
  if (flags.html === undefined) {
    const { servePages } = await import('./server.ts');
    return servePages([{ path: 'index.html', text: () => page }], flags, session);
  }
  writeWhole(flags.html, 'page', page, inputs);
  session.io.print(`${flags.html}\n`);
  return ExitCode.ok;
}
