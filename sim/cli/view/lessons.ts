/** `schism view --lessons`: lists the lessons, or opens a lesson, a folder or the course. */
import { join } from 'node:path';
import { courseOf, lessonPage, pageName, play, siteOf } from '../../report/viewer/index.ts';
import { checkReplaceable, type Format } from '../../support/io/index.ts';
import type { LessonEntry, Played, SiteFile } from '../../report/viewer/index.ts';
import { printable } from '../../support/values/index.ts';
import { InputError } from '../input/index.ts';
import { ExitCode, UsageError, writeWhole, type Session } from '../terminal/index.ts';
import { deliverPage, requirePage } from './built-page.ts';
import { challengeProblems, checkSolutions } from './challenge.ts';
import { COURSE, findLessons, shippedLessons } from './find-lessons.ts';
import type { ViewFlags } from './flags.ts';
import { lessonProblems } from './lesson-problems.ts';

/** Returns the exit code. */
export async function lessonCommand(flags: ViewFlags, session: Session): Promise<ExitCode> {
  if (typeof flags.lessons !== 'string') return listLessons(session);
  const found = await findLessons(flags.lessons, session);
  if (flags.solution !== undefined && (found.kind === 'folder' || found.kind === 'course')) {
    throw new UsageError(`--solution: name one lesson after --lessons, not a ${found.kind}`);
  }
  const all = await playAll(found.entries);
  const first = all[0] as Played;
  const problems = all.flatMap((played) => lessonProblems(played, session));
  const refusals = [...pageClashes(all), ...all.flatMap(challengeProblems)];
  if (problems.length + refusals.length > 0) throw new InputError(problems, refusals);
  if (flags.solution !== undefined) return checkSolutions(first, flags.solution, session);
  requirePage();
  for (const { own } of all) if (own?.script === null) session.io.note(`${own.note}\n`);
  if (found.kind === 'folder') return deliverSite(siteOf(all, found.name), flags, session);
  if (found.kind === 'course') return deliverSite(courseOf(all), flags, session);
  if (found.kind === 'shipped' && flags.html === undefined) {
    const { servePages } = await import('./server.ts');
    const course = courseOf(await playAll(await shippedLessons()));
    return servePages(course, flags, session, pageName(first));
  }
  return deliverPage(lessonPage(first), flags, session, [first.entry.file]);
}

async function playAll(entries: readonly LessonEntry[]): Promise<Played[]> {
  const all: Played[] = [];
  for (const entry of entries) all.push(await play(entry));
  return all;
}

async function listLessons({ io, call, paint }: Session): Promise<ExitCode> {
  const all = await shippedLessons();
  const width = Math.max(...all.map(({ id }) => id.length));
  for (const { id, lesson } of all) {
    io.print(`${id.padEnd(width)}  ${lesson.level.padEnd(5)}  ${paint.bold(lesson.title)}\n`);
  }
  io.print(`\n${all.length} lessons; to open one: ${call} view --lessons ${all[0]?.id ?? ''}\n`);
  io.print(`To open the whole course: ${call} view --lessons ${COURSE}\n`);
  return ExitCode.ok;
}

/** Some file systems ignore case. */
function pageClashes(all: readonly Played[]): string[] {
  const names = all.map((played) => pageName(played).toLowerCase());
  return all.flatMap((played, i) => {
    const first = all[names.indexOf(names[i] as string)] as Played;
    if (first === played) return [];
    const files = `${first.entry.file} and ${played.entry.file}`;
    return [printable(`${files} would both become ${pageName(played)}; rename one of them`)];
  });
}

async function deliverSite(
  pages: readonly SiteFile[],
  flags: ViewFlags,
  session: Session,
): Promise<ExitCode> {
  const { html } = flags;
  if (html === undefined) {
    const { servePages } = await import('./server.ts');
    return servePages(pages, flags, session);
  }
  if (/\.html?$/i.test(html)) {
    throw new UsageError('--html: these lessons become several pages; name a folder');
  }
  const formatOf = (path: string): Format =>
    path.endsWith('.html') ? 'page' : 'script of the viewer';
  // Half of a course would have dead links.
  for (const { path } of pages) checkReplaceable(join(html, path), formatOf(path));
  for (const { path, text } of pages) writeWhole(join(html, path), formatOf(path), text());
  session.io.print(`${join(html, 'index.html')}\n`);
  return ExitCode.ok;
}
