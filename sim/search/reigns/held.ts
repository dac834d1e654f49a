/** The messages that no reign has delivered. Some arrive in a later reign. */
import { EventKind } from '../../engine/index.ts';
import type { Driver } from '../attack/driver.ts';
import type { Stage } from '../attack/stage.ts';
import { COUNTS, MOST, PERCENT } from './odds.ts';
import type { Setting } from './setting.ts';

export function holdAll(driver: Driver): void {
  driver.holdAll();
  driver.held.splice(0, driver.held.length - MOST.held);
}

/** Held messages for one node arrive after all: one, or the last few of one sender. */
export function deliverLate(driver: Driver, node: number): void {
  const held = driver.held.filter(
    (one) => one.actor === node && one.kind === EventKind.message && driver.mayPerform(one),
  );
  if (held.length === 0) return;
  const chosen = driver.oneOf(held.slice(-driver.oneOf(COUNTS.lateness)));
  const events = driver.percent(PERCENT.singleLateMessage)
    ? [chosen]
    : held.filter(({ from }) => from === chosen.from).slice(-MOST.lateMessages);
  for (const event of events) driver.perform(event);
}

/** Delivers within the side, sometimes after a late message. */
export function deliver({ driver, style }: Setting, stage: Stage): void {
  if (driver.percent(style.lateMessage / 2)) deliverLate(driver, driver.oneOf(stage.side));
  stage.deliver();
}
