/** The outcome of the action as Markdown. */

export interface Failure {
  readonly code: number;
  /** What the command printed. */
  readonly text: string;
}

interface ScenarioResult {
  /** The name of the artifact. */
  readonly name: string;
  readonly traces: string;
  readonly count: number;
  readonly failures: readonly Failure[];
}

/** GitHub refuses a comment of more than 65,536 characters. */
const MOST_STORIES = 5;
const HALF_STORY = 6000;

export function reportOf({ name, traces, count, failures }: ScenarioResult): string {
  if (failures.length === 0) return `### ${name}: ${count} of ${count} scenarios passed\n`;
  const left = failures.length - MOST_STORIES;
  return [
    `### ${name}: ${failures.length} of ${count} scenarios did not pass`,
    ...failures.slice(0, MOST_STORIES).map(({ text }) => `${codeBlock(text)}\n\n---`),
    ...(left > 0 ? [`The job log has ${left} more.`] : []),
    `To replay, unpack the artifact \`${name}\` of this run into \`${traces}\`.\n`,
  ].join('\n\n');
}

/** No text can escape from an indented block, so names and messages never become markup. */
function codeBlock(text: string): string {
  const block = text.trimEnd().replaceAll(/^/gm, '    ');
  if (block.length <= 2 * HALF_STORY) return block;
  return `${block.slice(0, HALF_STORY)}\n    …\n    ${block.slice(-HALF_STORY)}`;
}
