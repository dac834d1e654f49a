/** The built viewer: it must exist, and a page of it is written or served. */
import { isBuilt } from '../../report/viewer/index.ts';
import { ExitCode, UsageError, writeWhole, type Session } from '../terminal/index.ts';
import type { ViewFlags } from './flags.ts';

export function requirePage(): void {
  if (isBuilt()) return;
  throw new UsageError('the viewer is not built; run: npm run viewer:build');
}

/** For a page that needs nothing but itself. */
export async function deliverPage(
  page: string,
  flags: ViewFlags,
  session: Session,
): Promise<ExitCode> {
  if (flags.html === undefined) {
    const { servePage } = await import('./server.ts');
    return servePage(page, flags, session);
  }
  writeWhole(flags.html, page);
  session.io.print(`${flags.html}\n`);
  return ExitCode.ok;
}
