/** Parses the numbers and durations in flags. */
import { durationAdvice, parseDuration } from '../../support/values/index.ts';
import { UsageError } from '../terminal/index.ts';
import { defaultJobs, MOST_JOBS, type Jobs } from '../../support/threads/index.ts';

export const MOST_RUNS = 1e12;

/** Parses a whole number from `least` to `most`. */
export function wholeNumber(flag: string, text: string, most: number, least = 1): number {
  const number = /^\d+(?:_?\d+)*$/.test(text) ? Number(text.replaceAll('_', '')) : NaN;
  if (number >= least && number <= most) return number;
  const range = `a whole number from ${least} to ${most.toLocaleString('en')}`;
  throw new UsageError(`${flag}: expected ${range}, found "${text}"`);
}

/** Parses a duration such as 60s into milliseconds. */
export function milliseconds(flag: string, text: string): number {
  const us = parseDuration(text);
  if (us === null) throw new UsageError(`${flag}: ${durationAdvice(text)}`);
  if (us <= 0) throw new UsageError(`${flag}: expected a duration above zero, found "${text}"`);
  return us / 1000;
}

/** Parses --jobs. */
export function jobsOf(text: string | undefined): Jobs {
  if (text === undefined) return defaultJobs();
  return { threads: wholeNumber('--jobs', text, MOST_JOBS), isLazy: false };
}
