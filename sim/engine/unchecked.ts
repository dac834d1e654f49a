/** A user's protocol without the checks around each handler, for runs that give no verdict. */
import type { AnyProtocol } from './protocol.ts';

/** Kept beside the protocols, so that a changed copy of one does not inherit the old handlers. */
const unchecked = new WeakMap<AnyProtocol, AnyProtocol>();

export function uncheckedOf(protocol: AnyProtocol): AnyProtocol {
  return unchecked.get(protocol) ?? protocol;
}

export function noteUnchecked(checked: AnyProtocol, bare: AnyProtocol): void {
  unchecked.set(checked, bare);
}
