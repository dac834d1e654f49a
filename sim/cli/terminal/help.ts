/** The part of a command's help that follows its options, and flags that were renamed. */
import { Option, type AddHelpTextContext, type Command } from 'commander';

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

/** By command and flag: the name under which the flag was released. */
const formerNames: Readonly<Record<string, string>> = {
  'advise --simulate': '--rehearse',
  'check --html': '--page <file>',
  'campaign --run-timeout': '--patience <duration>',
  'search --shrink-attempts': '--polish <number>',
  'shrink --shrink-attempts': '--polish <number>',
};

/** Keeps the former names of renamed flags working, without showing them in the help. */
export function acceptFormerFlags(command: Command, name = command.name()): void {
  for (const option of command.options.slice()) {
    const flags = formerNames[`${name} ${option.long}`];
    if (flags === undefined) continue;
    const former = new Option(flags).hideHelp();
    command.addOption(former).on(`option:${former.name()}`, (value?: string) => {
      command.setOptionValue(option.attributeName(), value ?? true);
    });
  }
  for (const subcommand of command.commands) acceptFormerFlags(subcommand, name);
}
