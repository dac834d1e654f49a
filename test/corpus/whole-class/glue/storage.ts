/** Keeps a class's keys in the one value of a simulated disk. */
import type { Host } from 'schism';
import type { Storage } from '../storage.ts';

export type Stored = Record<string, string>;

export function storageOn(disk: Host<unknown, Stored>['disk']): Storage {
  return {
    get: (key) => disk.read()?.[key],
    set: (key, value) => disk.writeSync({ ...disk.read(), [key]: value }),
  };
}
