/** Tells one lie of an attack. */
import type { Plain, Signature } from '../../engine/index.ts';
import { nested, signedForReceiver, type LieFault, type Part } from '../../faults/index.ts';
import type { Driver } from './driver.ts';

export type Lie = Pick<LieFault, 'how' | 'message' | 'also' | 'lacks' | 'spoils' | 'borrowed'>;

/** Gives the message its own layout back, signs it and sends it. */
export function sendLie(driver: Driver, lie: Lie, from: number, to: number, message: Part): void {
  const { world } = driver;
  const mayRenew = ({ signer }: Signature): boolean => signer === world.nodeIds[from];
  const draft = world.protocol.isClass ? nested(message) : message;
  const said = signedForReceiver(world, { from, to, mayRenew }, draft);
  driver.inject({ kind: 'lie', ...lie, instead: said as Plain });
}
