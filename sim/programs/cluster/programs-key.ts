/** Recognizes a run that has been played before. */
import type { World } from '../../engine/index.ts';
import { programStates } from './protocol.ts';

/** The same text for two worlds of one test whose processes have had the same disks and inputs. */
export function programsKey(world: World): string {
  const { config, now } = world;
  const hashes = programStates(world).map(({ life }) => [life.hash(0), life.hash(1)]);
  const disks = programStates(world).map(({ life }) => life.diskAtStart.digest);
  return JSON.stringify([config.seed, config.options, now, hashes, disks]);
}
