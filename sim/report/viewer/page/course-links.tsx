/** A lesson's links to the index of its course, and to the pages before and after it. */
import type { JSX } from 'preact';
import type { LessonLink } from '../model/source.ts';
import { active, lesson, source } from './app-state.ts';
import { beat, isAnswered } from './lesson-state.ts';

export function CourseLinks(): JSX.Element | null {
  const { course } = source.value;
  if (course === undefined) return null;
  const isAtStart =
    lesson.value !== null && active.value === 0 && beat.value === 0 && !isAnswered.value;
  return (
    <nav class="course" aria-label="course">
      <a href={course.index}>all lessons</a>
      <Neighbour rel="prev" link={course.previous} keyName={isAtStart ? 'ArrowLeft' : undefined} />
      <span>{course.number === null ? 'live' : `${course.number}/${course.count}`}</span>
      <Neighbour rel="next" link={course.next} />
    </nav>
  );
}

/** Leads to the next lesson, or from the last one back to the index. */
export function Onward({ keyName }: { keyName?: string }): JSX.Element | null {
  const { course } = source.value;
  if (course === undefined) return null;
  const { next, index } = course;
  return (
    <a class="next" data-key={keyName} href={next?.href ?? index} title={next?.title}>
      {next === null ? 'all lessons →' : 'next lesson →'}
    </a>
  );
}

/** Leads from the last lesson of a chapter to its live cluster. */
export function LiveOffer(): JSX.Element | null {
  const href = source.value.course?.live;
  if (href === undefined) return null;
  return (
    <a id="start-live" href={href}>
      live cluster →
    </a>
  );
}

const NEIGHBOURS = {
  prev: { name: 'previous lesson', path: 'M15 4l2 2-6 6 6 6-2 2-8-8z' },
  next: { name: 'next lesson', path: 'M9 4 7 6l6 6-6 6 2 2 8-8z' },
} as const;

interface NeighbourProps {
  readonly rel: keyof typeof NEIGHBOURS;
  readonly link: LessonLink | null;
  /** The key that follows the link. */
  readonly keyName?: string | undefined;
}

/** At either end of the course, the arrow keeps its place but is no link. */
function Neighbour({ rel, link, keyName }: NeighbourProps): JSX.Element {
  const { name, path } = NEIGHBOURS[rel];
  const arrow = (
    <svg viewBox="0 0 24 24" aria-hidden="true">
      <path d={path} fill="currentColor" />
    </svg>
  );
  if (link === null) return <span class="arrow">{arrow}</span>;
  const label = `${name}: ${link.title}`;
  return (
    <a class="arrow" rel={rel} data-key={keyName} href={link.href} title={label} aria-label={label}>
      {arrow}
    </a>
  );
}
