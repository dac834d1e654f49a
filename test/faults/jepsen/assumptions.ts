/** What a member takes for granted. Each function tells when that is false. */
import { SETTLED_TICKS, TEXT, type Beat, type Member } from './member.ts';

type IsBroken = (member: Member) => boolean;

const beatsOf = ({ sees, heard }: Member): Beat[] => sees.flatMap((i) => heard[i]?.beat ?? []);
const hasSettled = ({ tick, seesSince }: Member): boolean => tick - seesSince >= SETTLED_TICKS;

/** It has seen this many peers for a while, and each of them sees `theirs`. */
const sees = (member: Member, own: number, theirs = 0): boolean =>
  hasSettled(member) &&
  member.sees.length === own &&
  beatsOf(member).every((beat) => beat.sees.length === theirs && beat.sees.includes(member.self));

const peersSeeEachOther = (member: Member): boolean =>
  beatsOf(member).some((beat) => beat.sees.some((i) => member.sees.includes(i)));

const NEWS_TICKS = 3;

/** How many members have just restarted together with this one, if all others run. */
function restarted(member: Member): number {
  if (member.found === null || member.tick !== NEWS_TICKS || member.sees.length < 4) return 0;
  return 1 + beatsOf(member).filter((one) => one.hasRestarted && one.tick <= NEWS_TICKS).length;
}

function resumed(member: Member): number {
  if (member.resumedAt !== member.tick - NEWS_TICKS || member.sees.length < 4) return 0;
  const isFresh = ({ resumedAt, tick }: Beat) =>
    resumedAt !== null && tick - resumedAt <= NEWS_TICKS;
  return 1 + beatsOf(member).filter(isFresh).length;
}

/** Asks about the order of the beats of each peer that has never restarted. */
const inArrivals =
  (isOdd: (ticks: readonly number[]) => boolean): IsBroken =>
  ({ heard }) =>
    heard.some((one) => one !== null && !one.beat.hasRestarted && isOdd(one.ticks));

const jumps = ({ jumpsMs }: Member): number[] => jumpsMs.filter((ms) => Math.abs(ms) > 2);

const assumptions = {
  'a follower reaches a peer': (member) => member.self > 0 && sees(member, 0),
  'the primary reaches a peer': (member) => member.self === 0 && sees(member, 0),
  'who has a peer has a majority': (member) => sees(member, 1, 1),
  'majorities agree on their members': (member) => sees(member, 2, 2) && !peersSeeEachOther(member),
  'who reaches all has peers that do': (member) => sees(member, 4, 2),
  'links work both ways': (member) =>
    member.heard.some((one) => one !== null && one.atMs - one.beat.echoMs > 1000) &&
    hasSettled(member) &&
    beatsOf(member).length === 4 &&
    beatsOf(member).every((beat) => !beat.sees.includes(member.self)),

  'no follower restarts alone': (member) => member.self > 0 && restarted(member) === 1,
  'the primary never restarts alone': (member) => member.self === 0 && restarted(member) === 1,
  'two never restart together': (member) => restarted(member) === 2,
  'three never restart together': (member) => restarted(member) === 3,
  'all never restart together': (member) => restarted(member) === 5,

  'no follower pauses alone': (member) => member.self > 0 && resumed(member) === 1,
  'the primary never pauses alone': (member) => member.self === 0 && resumed(member) === 1,
  'two never pause together': (member) => resumed(member) === 2,
  'three never pause together': (member) => resumed(member) === 3,
  'all never pause together': (member) => resumed(member) === 5,

  'a clock never jumps by 1 to 5 s': (member) => jumps(member).some((ms) => ms > 1000 && ms < 5002),
  'a clock never jumps by a minute': (member) => jumps(member).some((ms) => ms > 60_000),
  'a clock jumps seldom': (member) => jumps(member).length > 10,
  'a slow clock is never corrected': (member) => {
    const [back = 0, forth = 0, ...more] = jumps(member);
    return back < -200 && Math.abs(back + forth) < 2 && more.length === 0;
  },

  'a round trip is quick': (member) =>
    member.resumedAt === null &&
    member.found === null &&
    sees(member, 4, 4) &&
    member.heard.every((one) => one === null || one.atMs - one.beat.echoMs > 320),
  'no single message is lost': inArrivals(
    (ticks) =>
      ticks.length === 8 &&
      ticks.every((tick, i) => tick - i - (ticks[0] ?? 0) === (i < 4 ? 0 : 1)),
  ),
  'no message arrives twice': inArrivals((ticks) => new Set(ticks).size < ticks.length),
  'messages arrive in order': inArrivals((ticks) =>
    ticks.some((one, i) => one < (ticks[i - 1] ?? 0)),
  ),

  'no stored bit flips': ({ found }) => found !== null && !TEXT.startsWith(found.text),
  'no file gets shorter': ({ found }) => found !== null && found.text.length < TEXT.length,
  'a write needs no sync': ({ found }) => found !== null && !found.hasUnsynced,
} satisfies Record<string, IsBroken>;

export type Assumption = keyof typeof assumptions;

export function brokenAmong(names: readonly Assumption[], member: Member): Assumption | undefined {
  return names.find((name) => assumptions[name](member));
}
