/** The outcome of the action as Markdown. */
import { ExitCode } from '../../cli/terminal/index.ts';
import { coveredText } from '../../evidence/index.ts';
import type { Inputs } from './inputs.ts';
import type { ScenarioResult } from './scenarios.ts';

/** GitHub refuses a comment of more than 65,536 characters. */
const MOST_STORIES = 5;
const STORY_LENGTH = 11_000;
const WARNINGS_LENGTH = 4000;
const PASSES_LENGTH = 4000;

export function reportOf({ name, traces }: Inputs, results: readonly ScenarioResult[]): string {
  const failures = results.filter(({ code }) => code !== ExitCode.ok);
  const count = results.length;
  const parts: string[] = [];
  if (failures.length === 0) parts.push(`### ${name}: ${count} of ${count} scenarios passed`);
  else {
    parts.push(`### ${name}: ${failures.length} of ${count} scenarios did not pass`);
    for (const { text } of failures.slice(0, MOST_STORIES)) {
      parts.push(codeBlock(text, STORY_LENGTH), '---');
    }
    const left = failures.length - MOST_STORIES;
    if (left > 0) parts.push(`The job log has ${left} more.`);
    parts.push(`To replay, unpack the artifact \`${name}\` of this run into \`${traces}\`.`);
  }
  const passes = results.flatMap(({ code, file, verdict }) =>
    code === ExitCode.ok && verdict?.covered
      ? `${file} passed: ${coveredText(verdict.covered)}`
      : [],
  );
  if (passes.length > 0) parts.push(codeBlock(passes.join('\n'), PASSES_LENGTH));
  const warnings = warningsOf(results);
  if (warnings.length > 0) {
    parts.push('Passed with warnings:', codeBlock(warnings.join('\n'), WARNINGS_LENGTH));
  }
  return `${parts.join('\n\n')}\n`;
}

/** The warnings of the scenarios that passed. The report has the whole output of the others. */
export function warningsOf(results: readonly ScenarioResult[]): string[] {
  return results
    .filter(({ code }) => code === ExitCode.ok)
    .flatMap(({ file, verdict }) =>
      (verdict?.warnings ?? []).map(({ message }) => `${file}: ${message}`),
    );
}

/** No text can escape from an indented block, so names and messages never become markup. */
function codeBlock(text: string, maxLength: number): string {
  const block = text.trimEnd().replaceAll(/^/gm, '    ');
  if (block.length <= maxLength) return block;
  return `${block.slice(0, maxLength / 2)}\n    …\n    ${block.slice(-maxLength / 2)}`;
}
