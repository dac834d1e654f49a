/** A lesson's links to the index of its course, and to the lessons before and after it. */
import type { JSX } from 'preact';
import type { LessonLink } from '../model/source.ts';
import { source } from './app-state.ts';

export function CourseLinks(): JSX.Element | null {
  const { course } = source.value;
  if (course === undefined) return null;
  return (
    <nav class="course" aria-label="course">
      <a href={course.index}>all lessons</a>
      <Neighbour rel="prev" link={course.previous} />
      <span>{`${course.number}/${course.count}`}</span>
      <Neighbour rel="next" link={course.next} />
    </nav>
  );
}

const NEIGHBOURS = {
  prev: { name: 'previous lesson', path: 'M15 4l2 2-6 6 6 6-2 2-8-8z' },
  next: { name: 'next lesson', path: 'M9 4 7 6l6 6-6 6 2 2 8-8z' },
} as const;

interface NeighbourProps {
  readonly rel: keyof typeof NEIGHBOURS;
  readonly link: LessonLink | null;
}

/** At either end of the course, the arrow keeps its place but is no link. */
function Neighbour({ rel, link }: NeighbourProps): JSX.Element {
  const { name, path } = NEIGHBOURS[rel];
  const arrow = (
    <svg viewBox="0 0 24 24" aria-hidden="true">
      <path d={path} fill="currentColor" />
    </svg>
  );
  if (link === null) return <span class="arrow">{arrow}</span>;
  const label = `${name}: ${link.title}`;
  return (
    <a class="arrow" rel={rel} href={link.href} title={label} aria-label={label}>
      {arrow}
    </a>
  );
}
