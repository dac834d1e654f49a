/** `schism view --lessons`: lists the shipped lessons, or opens one. */
import { fileURLToPath } from 'node:url';
import { packageRoot } from '../../support/package/index.ts';
import { hint } from '../../scenario/index.ts';
import { lessonPage, lessonsIn, play } from '../../report/viewer/index.ts';
import { ExitCode, UsageError, type Session } from '../terminal/index.ts';
import { deliverPage, requirePage } from './built-page.ts';
import type { ViewFlags } from './flags.ts';

/** Returns the exit code. */
export async function lessonCommand(flags: ViewFlags, session: Session): Promise<ExitCode> {
  const { io, call, paint } = session;
  const all = await lessonsIn(fileURLToPath(new URL('scenarios', packageRoot())));
  const wanted = flags.lessons;
  if (typeof wanted !== 'string') {
    const width = Math.max(...all.map(({ id }) => id.length));
    for (const { id, lesson } of all) {
      io.print(`${id.padEnd(width)}  ${lesson.level.padEnd(5)}  ${paint.bold(lesson.title)}\n`);
    }
    io.print(`\n${all.length} lessons; to open one: ${call} view --lessons ${all[0]?.id ?? ''}\n`);
    return ExitCode.ok;
  }
  // A lesson may have moved to another folder.
  const name = wanted.slice(wanted.lastIndexOf('/') + 1);
  const entry =
    all.find(({ id }) => id === wanted) ?? all.find(({ id }) => id.endsWith(`/${name}`));
  if (entry === undefined) {
    const ids = all.map(({ id }) => id);
    // The folder is optional in an id, so suggestions must work without it too.
    const known = wanted.includes('/') ? ids : ids.map((id) => id.slice(id.lastIndexOf('/') + 1));
    throw new UsageError(`there is no lesson "${wanted}"${hint(wanted, known, 'lessons are')}`);
  }
  requirePage();
  return deliverPage(lessonPage(await play(entry)), flags, session);
}
