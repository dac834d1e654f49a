/** Lists scenario files, such as those in `scenarios/`. An id is the path without its extension. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface ScenarioFile {
  /** `raft/figure-8` */
  readonly id: string;
  /** Relative to the listed folder. */
  readonly path: string;
  readonly text: string;
}

/** All `.yaml` files under a folder, sorted by path. */
export function scenarioFiles(folder: string): ScenarioFile[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith('.yaml'))
    .toSorted((a, b) => (a < b ? -1 : 1))
    .map((path) => ({
      id: path.replace(/\.yaml$/, ''),
      path,
      text: readFileSync(join(folder, path), 'utf8'),
    }));
}
