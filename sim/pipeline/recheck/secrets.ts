/** The parts of a stored scenario in which references take the place of secrets. */
import { isMapping } from '../../engine/index.ts';
import type { Draft, Edit } from '../../scenario/index.ts';
import { maskedValue } from '../../support/io/index.ts';
import type { Changes } from './changes.ts';

type Replace = (text: string) => string;

/** These keys may have text of the user's. The others have names, paths and Schism's own words. */
const WITH_TEXT = /^(?:faults|schedule|calls|workload|options|initial)\b/;
/** These are given to a program, at whatever depth they are. */
const OF_PROGRAM = ['env', 'args', 'files'];

export function replacedInChanges(changes: Changes, replace: Replace): Changes {
  return Object.fromEntries(
    Object.entries(changes).map(([key, value]) => [
      key,
      WITH_TEXT.test(key) ? maskedValue(value, replace) : value,
    ]),
  );
}

export function replacedInDraft(draft: Draft, replace: Replace): Draft {
  return draft.with(editsIn(draft.data, [], replace));
}

function editsIn(data: unknown, path: readonly string[], replace: Replace): Edit[] {
  if (isMapping(data))
    return Object.entries(data).flatMap(([key, one]) => editsIn(one, [...path, key], replace));
  const key = path.join('.');
  const hasText = WITH_TEXT.test(key) || path.some((one) => OF_PROGRAM.includes(one));
  const value = hasText && key !== 'workload.adapter' ? maskedValue(data, replace) : data;
  return Object.is(value, data) ? [] : [{ path, value }];
}
