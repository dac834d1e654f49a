/** Marks silent instances as down, and points misconfigured servers back at the primary. */
import { lookup } from 'node:dns';
import type { Group } from './group.ts';
import type { Instance } from './instance.ts';

/**
 * Four hello periods, so that a Sentinel learns of a failover it missed before it would undo it.
 */
const CONVERT_MS = 8000;
/** How long the primary may report that it is a replica, beyond `down_after_ms`. */
const WRONG_ROLE_MS = 20_000;

export function markDown(group: Group, one: Instance): void {
  const { now, primary, settings } = group;
  const hasWrongRole = one === primary && one.role === 'slave';
  const isDown =
    one.silentMs > settings.down_after_ms ||
    (hasWrongRole && now - one.roleAt > settings.down_after_ms + WRONG_ROLE_MS);
  if (isDown === one.isDown) return;
  one.isDown = isDown;
  if (isDown) one.downAt = now;
  group.announce(isDown ? '+sdown' : '-sdown', one);
}

export function repair(group: Group, replica: Instance): void {
  const { now, primary, settings } = group;
  const { role, info } = replica;
  if (primary.isDown || primary.role !== 'master') return;
  // Act only on an INFO reply that has just arrived.
  if (replica.isDown || replica.infoAt < now || role === undefined) return;
  const steadyMs = now - Math.max(replica.downAt, replica.roleAt);
  if (steadyMs <= (role === 'master' ? CONVERT_MS : settings.failover_timeout_ms)) return;
  const redirect = (event: string) => {
    if (group.primary !== primary) return;
    replica.reconfigure(primary);
    group.announce(event, replica);
  };
  const host = info.get('master_host') ?? '';
  if (role === 'master') redirect('+convert-to-slave');
  else if (Number(info.get('master_port')) !== primary.port) redirect('+fix-slave-config');
  else if (host !== primary.host) {
    lookup(host, 4, (error, address) => {
      if (error === null && address !== primary.host) redirect('+fix-slave-config');
    });
  }
}
