/** The releases that `strict` can name. */

/** The release that guides and templates name. */
export const CURRENT_RELEASE = '0.14.0';

/** Oldest first. `strict: true` means the first, so this list only grows at its end. */
export const RELEASES = [
  '0.8.0',
  '0.9.0',
  '0.10.0',
  '0.11.0',
  '0.12.0',
  '0.13.0',
  CURRENT_RELEASE,
] as const;

export type Release = (typeof RELEASES)[number];
