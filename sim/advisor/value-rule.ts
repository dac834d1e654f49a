/** Rules that compute a configuration value and explain it. */
import type { Participants } from './groups.ts';
import type { Decides, Rationale } from './reason.ts';

export interface ValueRule {
  readonly rule: string;
  readonly source: string;
  value(situation: Participants): number;
  because(situation: Participants): string;
}

/** Evaluates a rule, and returns its value and its reason. */
export function apply(
  rule: ValueRule,
  decides: Decides,
  situation: Participants,
): { readonly value: number; readonly reason: Rationale } {
  const because = rule.because(situation);
  const reason = { rule: rule.rule, decides, because, source: rule.source };
  return { value: rule.value(situation), reason };
}
