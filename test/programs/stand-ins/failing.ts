/** Lets the fault `error-reply` act on a stand-in that runs on real Node. */
import { onTestFinished } from 'vitest';
import { BRIDGE, type Bridge } from '../../../sim/programs/node/bridge.ts';

export function failRequests(failsWith: Bridge['failsWith']): void {
  Reflect.set(globalThis, BRIDGE, { failsWith, noteAnswer() {} });
  onTestFinished(() => void Reflect.deleteProperty(globalThis, BRIDGE));
}
