/** Lets requests to a server fail. The engine makes a fault event of each hit. */
import { pass } from '../../engine/index.ts';
import type { ErrorHit, ErrorPlan, ErrorSource, FaultAction } from '../../engine/index.ts';
import type { Rule, Verdict, World } from '../../engine/index.ts';
import type { ErrorReplyFault } from '../fault.ts';
import { namesOf, resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';
import { addSpan, dropSpans } from '../spans.ts';
import { LINK_RULE } from './links.ts';

const ALL_REQUESTS = Number.MAX_SAFE_INTEGER;

function planOf(fault: ErrorReplyFault): ErrorPlan {
  const { http = 503, redis = 'BUSY', skip = 0, count = ALL_REQUESTS } = fault;
  const { early, locks } = fault;
  return { http, redis, skip, count, ...(early && { early }), ...(locks && { locks }) };
}

export function errorRuleName(fault: ErrorReplyFault): string {
  const { http, redis, skip } = planOf(fault);
  const flags = (['early', 'locks'] as const).filter((flag) => fault[flag] === true);
  const which = [`${fault.count ?? 'all'} after ${skip}`, ...flags].join(', ');
  return `${LINK_RULE}error-reply ${http} or ${redis} at ${fault.nodes.join(',')} for ${which}`;
}

/** It is a network rule that passes every packet, so that `heal: messages` ends it. */
class ErrorReplyRule implements Rule, ErrorSource {
  readonly name: string;
  readonly fault: ErrorReplyFault;
  /** How many requests it has skipped or hit. */
  private requests: number;

  constructor(fault: ErrorReplyFault, requests = 0) {
    this.name = errorRuleName(fault);
    this.fault = fault;
    this.requests = requests;
  }

  get errors(): ErrorSource {
    return this;
  }

  planAt(node: string): ErrorPlan | null {
    if (!this.fault.nodes.includes(node)) return null;
    const whole = planOf(this.fault);
    const skip = Math.max(0, whole.skip - this.requests);
    const count = whole.count - Math.max(0, this.requests - whole.skip);
    return count > 0 ? { ...whole, skip, count } : null;
  }

  advance(node: string, requests: number, hits: readonly ErrorHit[]): FaultAction[] {
    this.requests += requests;
    return hits.map((hit) => ({ kind: 'error-reply', nodes: [node], hit }));
  }

  judge(): Verdict {
    return pass;
  }

  hash(): number {
    return this.requests;
  }

  fork(): ErrorReplyRule {
    return new ErrorReplyRule(this.fault, this.requests);
  }
}

export function performErrorReply(world: World, fault: ErrorReplyFault): Performed {
  if (fault.hit !== undefined) return { done: fault, undo: null };
  const done = { ...fault, nodes: namesOf(world, resolveNodes(world, fault.nodes)) };
  if (done.nodes.length === 0) return { done, undo: null };
  const rule = new ErrorReplyRule(done);
  if (!world.network.has(rule.name)) dropSpans(world, rule.name);
  addSpan(world, rule.name, fault);
  world.network.add(rule);
  return { done, undo: { kind: 'end', what: 'error-reply', fault: done } };
}

export function endErrorReply(world: World, fault: ErrorReplyFault): void {
  world.network.remove((name) => name === errorRuleName(fault));
}

/** Whether some server refuses requests however often they are repeated. */
export function refusesAllRequests({ network }: World): boolean {
  return network.inForce.some(
    (rule) => rule instanceof ErrorReplyRule && rule.fault.count === undefined,
  );
}
