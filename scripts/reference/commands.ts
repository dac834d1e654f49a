/** What `--help` and `schism list` print, as Markdown. */
import type { Command } from 'commander';
import { listed } from '../../sim/cli/list/flags.ts';
import { createProgram, runCli } from '../../sim/cli/program.ts';
import type { Io } from '../../sim/cli/terminal/index.ts';
import { faultNames } from '../../sim/faults/index.ts';

export async function flags(): Promise<string> {
  const commands = commandWords(createProgram(printingTo([])));
  const sections = commands.map((words) => section(words.join(' '), [...words, '--help']));
  return (await Promise.all(sections)).join('\n');
}

export async function names(): Promise<string> {
  // The list of scenarios depends on the working directory.
  const categories = listed.filter((category) => category !== 'scenarios');
  const sections = categories.map((category) => section(category, ['list', category]));
  const modelKinds = `## kinds of a fault model\n\n\`${faultNames.join('`, `')}\`\n`;
  return [...(await Promise.all(sections)), modelKinds].join('\n');
}

function commandWords({ commands }: Command): string[][] {
  return commands.flatMap((one) => [[], ...commandWords(one)].map((rest) => [one.name(), ...rest]));
}

async function section(title: string, args: readonly string[]): Promise<string> {
  const printed: string[] = [];
  await runCli(args, printingTo(printed));
  return `## ${title}\n\n\`\`\`text\n${printed.join('')}\`\`\`\n`;
}

function printingTo(printed: string[]): Io {
  return {
    env: {},
    out: { isTty: false, columns: 100 },
    err: { isTty: false },
    print: (text) => void printed.push(text),
    note() {},
    readInput: () => new Uint8Array(),
    clock: () => 0,
    onInterrupt: () => () => {},
    exit() {},
  };
}
