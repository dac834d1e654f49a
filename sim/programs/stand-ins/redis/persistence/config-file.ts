/**
 * The file that CONFIG REWRITE saves. Sentinel needs it, so that a restarted server keeps its role.
 */
import { join } from 'node:path';
import { readIfPresent, replaceFile } from '../../durable.ts';
import type { Settings } from '../settings.ts';

const pathOf = ({ directory }: Settings) => join(directory, 'schism-redis.json');

/** The given settings, unless the server has saved others. The port is always the given one. */
export function readSettings(given: Settings): Settings {
  const saved = readIfPresent(pathOf(given));
  if (saved === undefined) return given;
  return { ...(JSON.parse(saved.toString()) as Settings), port: given.port };
}

export function writeSettings(settings: Settings): void {
  replaceFile(pathOf(settings), JSON.stringify(settings));
}
