/** A member of a tiny cluster that sends heartbeats. It runs as a protocol and as a program. */
export const TICK_MS = 100;
const SILENCE_MS = 250;
/** Long enough for all members to hear of a change. */
export const SETTLED_TICKS = 6;

export type Beat = {
  readonly type: 'Beat';
  readonly tick: number;
  /** The `sentMs` of the last beat that the sender has got from the receiver. */
  readonly echoMs: number;
  readonly sentMs: number;
  readonly sees: readonly number[];
  readonly hasRestarted: boolean;
  readonly resumedAt: number | null;
};

/** What a start finds on the disk. The text was synced, and another write was not. */
export type Stored = { readonly hasUnsynced: boolean; readonly text: string };

export const TEXT = 'written once, and synced';

export type Member = {
  /** From 0. Member 0 is the primary. */
  readonly self: number;
  readonly found: Stored | null;
  tick: number;
  nowMs: number;
  /** The tick in which it last noticed that it had been paused. */
  resumedAt: number | null;
  sees: number[];
  seesSince: number;
  /** The wall clock less the steady clock, and how that changed in each of the latest ticks. */
  offsetMs: number | null;
  jumpsMs: number[];
  /** By peer: its last beat, and the ticks of its latest ones in the order of their arrival. */
  readonly heard: ({ beat: Beat; atMs: number; ticks: number[] } | null)[];
};

export function newMember(self: number, size: number, found: Stored | null, nowMs: number): Member {
  const heard = Array.from({ length: size }, () => null);
  const clock = { nowMs, offsetMs: null, jumpsMs: [] };
  return { self, found, tick: 0, resumedAt: null, sees: [], seesSince: 0, heard, ...clock };
}

export function hear({ heard }: Member, from: number, beat: Beat, atMs: number): void {
  heard[from] = { beat, atMs, ticks: [...(heard[from]?.ticks.slice(-7) ?? []), beat.tick] };
}

/** Returns the beats to send, each with its receiver. */
export function tick(member: Member, nowMs: number, wallMs: number): [number, Beat][] {
  member.tick++;
  if (nowMs - member.nowMs > SILENCE_MS) member.resumedAt = member.tick;
  member.nowMs = nowMs;
  const offsetMs = wallMs - nowMs;
  member.jumpsMs = [...member.jumpsMs.slice(-15), offsetMs - (member.offsetMs ?? offsetMs)];
  member.offsetMs = offsetMs;
  const sees = member.heard.flatMap((one, i) => (one && nowMs - one.atMs < SILENCE_MS ? i : []));
  if (sees.join() !== member.sees.join()) member.seesSince = member.tick;
  member.sees = sees;
  const { resumedAt, found } = member;
  const common = {
    tick: member.tick,
    sentMs: nowMs,
    sees,
    resumedAt,
    hasRestarted: found !== null,
  };
  return member.heard.flatMap((one, to): [number, Beat][] =>
    to === member.self
      ? []
      : [[to, { type: 'Beat', echoMs: one?.beat.sentMs ?? nowMs, ...common }]],
  );
}
