/** How a scenario writes the path of a file. A relative path has forward slashes on every host. */

/** `./worker.ts`, `../worker.ts`, `/srv/worker.ts`, `C:\srv\worker.ts` or `\\host\worker.ts`. */
export const FILE_PATH: RegExp = /^(?:\.{0,2}\/|[A-Za-z]:[\\/]|\\\\)/;

/**
 * A module is named relative to its scenario. On Windows no relative path leads to another drive,
 * so a drive letter is accepted too.
 */
export const MODULE_PATH: RegExp = /^(?:\.{1,2}\/|[A-Za-z]:[\\/])/;
