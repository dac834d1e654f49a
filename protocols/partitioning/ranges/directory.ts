/** How nodes reach the directory. */
import type { AnyProtocol } from '../../../sim/engine/index.ts';
import { Host } from '../../common/index.ts';
import type { PaperRules } from './rules.ts';

/** How long to wait for a directory member before trying the next one. */
const ASK_AGAIN_MS = 200;

/** `inner` is the protocol that replicates the directory's key-value store. */
export function directoryHost(inner: AnyProtocol, rules: PaperRules): Host {
  const { asksEveryMember } = rules;
  return new Host(inner, { askAgainMs: ASK_AGAIN_MS, asksEveryMember });
}
