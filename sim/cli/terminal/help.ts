/** The part of a command's help that follows its options. */
import type { AddHelpTextContext } from 'commander';

export interface HelpSections {
  /** `test/outside/help` runs them in order. Each exits with 0, unless its text names a code. */
  readonly examples: readonly (readonly [text: string, commandLine: string])[];
  /** Paragraphs without line breaks. */
  readonly notes?: readonly string[];
  readonly exitCodes?: Readonly<Record<number, string>>;
}

/** For `addHelpText`. Wraps to the same width as commander's own part of the help. */
export function helpAfterOptions(sections: HelpSections): (context: AddHelpTextContext) => string {
  const { examples, notes = [], exitCodes } = sections;
  return ({ command }) => {
    const width = command.configureOutput().getOutHelpWidth?.() ?? 80;
    const wrap = (lead: string, text: string, indent = ' '.repeat(lead.length)) =>
      lead +
      command
        .createHelp()
        .boxWrap(text, width - lead.length)
        .replaceAll('\n', `\n${indent}`);
    const shown = examples.map(([text, line]) => `${wrap('  # ', text, '  # ')}\n  ${line}`);
    const codes = Object.entries(exitCodes ?? {}).map(([code, text]) =>
      wrap(`  ${code.padEnd(5)}`, text),
    );
    return [
      `\nExamples:\n${shown.join('\n\n')}`,
      ...notes.map((note) => wrap('', note)),
      ...(codes.length === 0 ? [] : [`Exit codes:\n${codes.join('\n')}`]),
    ].join('\n\n');
  };
}
