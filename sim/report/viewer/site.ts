/** The pages of the shipped course, or of a teacher's lessons. They need no server. */
import { inChapters, livePageName, type Chapter } from './chapters.ts';
import { embedded, pageOf, splitViewer } from './html.ts';
import { indexPage, type Contents } from './index-page.ts';
import { hrefOf, pageName, type Played } from './lessons.ts';
import type { CoursePlace, LessonLink, PageSource } from './model/source.ts';

export interface SiteFile {
  /** Relative to the site's folder. */
  readonly path: string;
  /** Makes its content, so that a server makes only the pages that are opened. */
  readonly text: () => string;
}

const INDEX = 'index.html';
const SCRIPT = 'viewer.js';

const LEAD =
  'How do several computers keep the same data, although some crash and messages get lost? They ' +
  'follow a protocol: a set of rules, such as Raft or Paxos. In each lesson you guess what will ' +
  'happen, follow every message, and then change the run. Many lessons break a rule on purpose, ' +
  'to show what it is for.';

/** The page of one lesson, which needs and links to no other file. */
export const lessonPage = (played: Played): string => pageOf(sourceOf(played));

function sourceOf({ id, lesson, bytes, restored, own }: Played): PageSource {
  const name = id.replaceAll('/', '-');
  const traces = [embedded(`${name}.msgpack`, bytes)];
  if (restored !== null) traces.push(embedded(`${name}-restored.msgpack`, restored.bytes));
  return { traces, lesson, ...(own?.script && { own: own.script }) };
}

/**
 * The shipped lessons. They share one script, because a copy in each page would make over 100 MB.
 * `home` is the address to which the index's header leads.
 */
export function courseOf(all: readonly Played[], home?: string): SiteFile[] {
  const contents = { title: 'Watch protocols break', lead: LEAD, chapters: inChapters(all), home };
  const { page, script } = splitViewer(SCRIPT);
  return [...pagesOf(contents, page), { path: SCRIPT, text: () => script }];
}

/** A teacher's lessons. Each subfolder is a chapter, and each page works by itself. */
export function siteOf(all: readonly Played[], title: string): SiteFile[] {
  const folderOf = ({ id }: Played): string => id.split('/').slice(1, -1).join(' / ');
  const chapters = [...new Set(all.map(folderOf))].map((folder): Chapter<Played> => ({
    title: folder || 'Lessons',
    about: '',
    lessons: all.filter((played) => folderOf(played) === folder),
  }));
  return pagesOf({ title, lead: '', chapters });
}

/** The index, a page for each lesson, and the live clusters that end chapters. */
function pagesOf(contents: Contents, viewer?: string): SiteFile[] {
  const all = contents.chapters.flatMap(({ lessons }) => lessons);
  const linkTo = (played: Played | undefined): LessonLink | null =>
    played === undefined ? null : { title: played.lesson.title, href: hrefOf(played) };
  const placeOf = (played: Played): CoursePlace => {
    const i = all.indexOf(played);
    const ended = contents.chapters.find(({ lessons }) => lessons.at(-1) === played);
    return {
      index: INDEX,
      number: i + 1,
      count: all.length,
      previous: linkTo(all[i - 1]),
      next: linkTo(all[i + 1]),
      ...(ended?.live && { live: livePageName(ended) }),
    };
  };
  const lessonPages = all.map((played): SiteFile => ({
    path: pageName(played),
    text: () => pageOf({ ...sourceOf(played), course: placeOf(played) }, viewer),
  }));
  const livePages = contents.chapters.flatMap((chapter): SiteFile[] => {
    const { live } = chapter;
    const last = chapter.lessons.at(-1);
    if (live === undefined || last === undefined) return [];
    const course = { ...placeOf(last), number: null, previous: linkTo(last) };
    const text = () => pageOf({ traces: [], live, course }, viewer);
    return [{ path: livePageName(chapter), text }];
  });
  return [{ path: INDEX, text: () => indexPage(contents) }, ...lessonPages, ...livePages];
}
