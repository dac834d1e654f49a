/**
 * What the witnesses share. At each tick, a witness sends a beat to its peers and appends a record
 * to its disk. It prints all that it does and notices; `../symptoms.ts` reads those lines.
 */
export const TICK_MS = 100;
export const WITNESSES = ['n1', 'n2', 'n3'];

/** What a start finds: how many whole records, and whether anything else follows them. */
export type Found = readonly [records: number, rest: 'whole' | 'torn' | 'damaged'];

export function line(wallMs: number, steadyMs: number, words: readonly unknown[]): string {
  return ['W', Math.round(wallMs * 1000), Math.round(steadyMs * 1000), ...words].join(' ');
}

/** For code that has the clocks and the console of Node. */
export function say(...words: readonly unknown[]): void {
  console.error(line(Date.now(), performance.now(), words));
}

/** `life` tells the processes of one node apart. */
export function beatsOf(self: string, life: number, tick: number): [to: string, beat: string][] {
  const peers = WITNESSES.filter((peer) => peer !== self);
  return peers.map((peer) => [peer, `${self} ${peer} ${life} ${tick}`]);
}

export const randomLife = (): number => Math.floor(Math.random() * 1_000_000_000);
