/**
 * Makes members miss the news of a decision. A protocol that sends such news only once leaves them
 * behind until the next command, and chance seldom loses just that message at the end of a run.
 */
import { EventKind, leftOf, streamOf, takeSteps, type World } from '../engine/index.ts';
import { highestDecided } from './monitors/core-progress.ts';
import { laggingMembers, referenceIn } from './members/idle.ts';
import { sendCommands } from './members/commands.ts';
import { unitUs } from './members/patience.ts';
import { loseMessages } from './losses.ts';
import { Rng } from '../faults/index.ts';
import type { Plan } from './plan.ts';

/** The news comes within this share of the longest election timeout, if it comes at all. */
const SHARE_OF_UNIT = 0.5;
const MOST_EVENTS = 1000;

/** Has one command decided, and loses the next messages to a member. False if none was lost. */
export function missNews(
  world: World,
  { messages, seed }: NonNullable<Plan['missedNews']>,
): boolean {
  const before = highestDecided(world);
  sendCommands(world, Infinity, () => highestDecided(world) > before, 1);
  const ahead = referenceIn(world);
  if (ahead === undefined || world.violation !== null) return false;
  const lagging = laggingMembers(world, ahead);
  if (lagging.length === 0) return false;
  const member = lagging[new Rng(seed).below(lagging.length)];
  const untilUs = world.now + SHARE_OF_UNIT * unitUs(world);
  let lost = 0;
  let events = 0;
  takeSteps(world.protocol, () => {
    const next = world.next();
    if (next === null || next.at > untilUs || world.violation !== null) return false;
    if (lost === messages || events++ === MOST_EVENTS) return false;
    const isNews = next.kind === EventKind.message && next.actor === member;
    if (isNews && streamOf(next) === null && leftOf(world, 'losses') > 0) {
      // Without a leader, the news is the votes of several senders, so all of them are lost.
      if (next.from === ahead) lost++;
      loseMessages(world, [next]);
    } else world.perform(next);
    return true;
  });
  return lost > 0;
}
