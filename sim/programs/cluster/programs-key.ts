/** Recognizes a run that has been played before. */
import { hashPlain, type World } from '../../engine/index.ts';
import { archiveOf } from './phases/http-view.ts';
import { programStates } from './protocol.ts';

/** The same text for two worlds of one test whose processes have had the same disks and inputs. */
export function programsKey(world: World): string {
  const { config, now } = world;
  const hashes = programStates(world).map(({ life }) => [life.hash(0), life.hash(1)]);
  const disks = programStates(world).map(({ life }) => life.diskAtStart.digest);
  // An archive also has what earlier processes of its node have received.
  const archives = hashPlain(0, world.nodes.map(archiveOf));
  return JSON.stringify([config.seed, config.options, now, hashes, disks, archives]);
}
