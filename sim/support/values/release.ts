/** Tells a file that a newer Schism wrote from a damaged one. */

const VERSION = /^(\d{1,9})\.(\d{1,9})\.(\d{1,9})(?:[-+][\w.+-]{1,40})?$/;

/** Why a file cannot be read, if the release that wrote it is newer than `own`. Otherwise null. */
export function newerRelease(writer: unknown, own: string): string | null {
  const theirs = typeof writer === 'string' ? VERSION.exec(writer) : null;
  const ours = VERSION.exec(own);
  if (theirs === null || ours === null) return null;
  const differences = [1, 2, 3].map((part) => Number(theirs[part]) - Number(ours[part]));
  const isNewer = (differences.find((difference) => difference !== 0) ?? 0) > 0;
  return isNewer ? `it needs Schism ${theirs[0]}, which wrote it, and this is ${own}` : null;
}
