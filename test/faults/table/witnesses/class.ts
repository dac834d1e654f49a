/** The witness as a class. */
import type { Host, HostedNode } from '../../../../sim/classes/index.ts';
import { beatsOf, randomLife, say, TICK_MS } from './witness.ts';

type Beat = { type: 'Beat'; beat: string };

/** A class must have something to check. */
export const invariants = { 'the nodes are witnesses': (): boolean => true };

export default function createNode(host: Host<Beat, { head: number; tail: number }>): HostedNode {
  const { head, tail } = host.disk.read() ?? { head: 0, tail: 0 };
  const life = randomLife();
  let [records, tick, isWriting] = [Math.min(head, tail), 0, false];
  say('start', 0);
  say('found', records, head === tail ? 'whole' : 'torn');

  async function write(): Promise<void> {
    isWriting = true;
    say('write', records + 1);
    try {
      await host.disk.write({ head: records + 1, tail: records + 1 });
      say('synced', ++records);
    } catch (error) {
      say('refused', (error as NodeJS.ErrnoException).code);
    }
    isWriting = false;
  }

  setInterval(() => {
    say('tick');
    for (const [to, beat] of beatsOf(host.id, life, ++tick)) {
      say('sent', beat);
      host.send(to, { type: 'Beat', beat });
    }
    if (!isWriting) void write();
  }, TICK_MS);
  return { receive: (_from, { beat }: Beat) => say('got', beat), observe: () => ({}) };
}
