/** `schism completion`: completion scripts for bash, zsh and fish. */
import { Argument, type Command } from 'commander';
import { helpAfterOptions, type Io } from '../terminal/index.ts';

export function registerCompletion(program: Command, io: Io): void {
  program
    .command('completion')
    .summary('print a completion script for bash, zsh or fish')
    .description('Prints a script that lets a shell complete commands, options and files.')
    .addArgument(new Argument('<shell>', 'your shell').choices(['bash', 'zsh', 'fish']))
    .addHelpText('after', help)
    .action((shell: 'bash' | 'zsh' | 'fish') => {
      io.print(scripts[shell](wordsOf(program)));
    });
}

const help = helpAfterOptions({
  examples: [
    ['bash', "echo 'source <(schism completion bash)' >> ~/.bashrc"],
    [
      'zsh; the script calls compinit if needed',
      "echo 'source <(schism completion zsh)' >> ~/.zshrc",
    ],
    ['fish', "echo 'schism completion fish | source' >> ~/.config/fish/config.fish"],
  ],
});

interface Words {
  readonly name: string;
  readonly summary: string;
  /** The options, subcommands and choices that may follow the command. */
  readonly options: readonly { readonly flag: string; readonly text: string }[];
  readonly others: readonly string[];
}

function wordsOf(program: Command): Words[] {
  const optionsOf = (command: Command) =>
    command.options.flatMap(({ long, description, hidden }) =>
      long === undefined || hidden ? [] : [{ flag: long, text: description }],
    );
  return program.commands.map((command) => ({
    name: command.name(),
    summary: command.summary() || command.description(),
    options: [command, ...command.commands, program].flatMap(optionsOf),
    others: [
      ...command.commands.map((sub) => sub.name()),
      ...command.registeredArguments.flatMap(({ argChoices }) => argChoices ?? []),
    ],
  }));
}

const scripts = { bash, zsh, fish };

function bash(commands: readonly Words[]): string {
  return `_schism() {
  # The current word, without the backslashes that escape its spaces.
  local current="\${2//\\\\/}" words="" found
  if [ "$COMP_CWORD" -eq 1 ]; then
    words="${commands.map(({ name }) => name).join(' ')} --help --version"
  else
    case "\${COMP_WORDS[1]}" in
${branches(commands, 'words=', '"')}
    esac
  fi
  COMPREPLY=()
  while IFS= read -r found; do
    COMPREPLY+=("$found")
  done < <(compgen -W "$words" -- "$current"; compgen -f -- "$current")
}
complete -o filenames -F _schism schism
`;
}

function zsh(commands: readonly Words[]): string {
  const quote = (text: string) => text.replaceAll("'", String.raw`'\''`).replaceAll(':', ' -');
  return `#compdef schism
_schism() {
  local -a commands
  commands=(
${commands.map(({ name, summary }) => `    '${name}:${quote(summary)}'`).join('\n')}
  )
  if (( CURRENT == 2 )); then
    _describe command commands
  else
    case "$words[2]" in
${branches(commands, 'compadd --')}
    esac
  fi
  _files
}
if [[ "\${funcstack[1]}" == _schism ]]; then
  # Autoloaded from fpath on the first completion.
  _schism "$@"
else
  (( $+functions[compdef] )) || { autoload -Uz compinit && compinit; }
  compdef _schism schism
fi
`;
}

function fish(commands: readonly Words[]): string {
  const quote = (text: string) => `'${text.replaceAll("'", String.raw`\'`)}'`;
  const lines = commands.flatMap(({ name, summary, options, others }) => {
    const seen = `complete -c schism -n '__fish_seen_subcommand_from ${name}'`;
    return [
      `complete -c schism -n __fish_use_subcommand -a ${name} -d ${quote(summary)}`,
      ...options.map(({ flag, text }) => `${seen} -l ${flag.slice(2)} -d ${quote(text)}`),
      ...others.map((word) => `${seen} -a ${word}`),
    ];
  });
  return `${lines.join('\n')}\n`;
}

/** One branch of a `case` for each command. */
function branches(commands: readonly Words[], act: string, quote = ' '): string {
  const lines = commands.map(
    (command) => `      ${command.name}) ${act}${quote}${following(command)}${quote};;`,
  );
  return lines.join('\n');
}

function following({ options, others }: Words): string {
  return [...others, ...options.map(({ flag }) => flag), '--help'].join(' ');
}
