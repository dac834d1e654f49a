/**
 * Whether faults explain a stall that a check of progress has found. A cluster may well get through
 * a slow link or disk, so they are asked about only after it has not.
 */
import type { Invariant, NodeRuntime, Rule, World } from '../engine/index.ts';
import { LinkRule } from './effects/links.ts';
import { leavesNoQuorum } from './lasting-faults.ts';

/** A deadline is about this many times the delay at which elections begin to fail. */
const DELAYS_PER_DEADLINE = 100;
/** A queue that has taken this share of the time for recovery may have caused the stall. */
const QUEUE_SHARE = 0.25;

/** `check` is undefined for the one that a search makes without a monitor. */
export function isSlowedByFaults(world: World, check: Invariant | undefined): boolean {
  const { now, lastFaultAt, network, nodes } = world;
  const waitedUs = now - lastFaultAt;
  if (network.queuedUntil - lastFaultAt > QUEUE_SHARE * waitedUs) return true;
  const deadlineUs = 1000 * (check?.deadlineMs?.(world, world) ?? Infinity);
  const harmlessUs = Math.min(waitedUs, deadlineUs) / DELAYS_PER_DEADLINE;
  const isSlowLink = (rule: Rule): rule is LinkRule =>
    rule instanceof LinkRule && rule.delaysMoreThan(harmlessUs);
  const hasSlowDisk = ({ status, disk }: NodeRuntime): boolean =>
    status === 'up' && disk.faults.slowUs > harmlessUs;
  const slowLinks = network.inForce.filter(isSlowLink);
  if (slowLinks.length === 0 && !nodes.some(hasSlowDisk)) return false;
  // A check on request may be about every learner or client, and not only about one quorum.
  const needsOnlyQuorum = check?.needsOnlyQuorum === true && check.isAddition !== true;
  return !needsOnlyQuorum || leavesNoQuorum(world, slowLinks, hasSlowDisk);
}
