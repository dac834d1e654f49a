/** Turns a server that is written in the scenario into the `Server` that a module would export. */
import {
  fillArguments,
  fillText,
  isFilePath,
  type ProgramConfig,
} from '../../../scenario/index.ts';
import type { Launch, Server, ServerNode } from '../../stand-ins/index.ts';

type Start = NonNullable<ProgramConfig['start']>;
type Texts = Readonly<Record<string, string>>;

export function writtenServer(run: string, start: Start): Server<unknown> {
  const { expected_exit: expectedExit, log_lines: logLines } = start;
  const shown = logLines === undefined ? undefined : new RegExp(logLines);
  return {
    executables: [run],
    install: start.install ?? (isFilePath(run) ? 'build it and make it executable' : 'install it'),
    start: (node) => launchOf(start, node),
    hidesPeers: start.hides_peers ?? false,
    ...(expectedExit !== undefined && { expectedExit: new RegExp(expectedExit) }),
    ...(shown && { logLine: (line: string) => shown.exec(line)?.[0] ?? null }),
  };
}

/** Empty if it is for other hosts. */
function formCommandOf(
  command: NonNullable<Start['form']>[number],
  node: ServerNode<unknown>,
): string[] {
  const { on, run } = Array.isArray(command) ? { on: 'first', run: command } : command;
  const place = node.host === node.hosts[0] ? 'first' : 'rest';
  return on === 'all' || on === place ? fillArguments(run, node) : [];
}

function launchOf(start: Start, node: ServerNode<unknown>): Launch {
  const { args = [], env = {}, files = {}, init = [], ready = [] } = start;
  const filled = (texts: Texts): Texts =>
    Object.fromEntries(Object.entries(texts).map(([key, text]) => [key, fillText(text, node)]));
  return {
    args: fillArguments(args, node),
    env: filled(env),
    files: filled(files),
    // A block such as {{#first}} leaves no command for the other hosts.
    init: init.map((words) => fillArguments(words, node)).filter(({ length }) => length > 0),
    form: (start.form ?? []).map((command) => formCommandOf(command, node)),
    warmUpMs: (start.warm_up ?? 0) / 1000,
    ready: ready.map(({ port, send = '', expect }) => ({
      port,
      send: fillText(send, node),
      ...(expect !== undefined && { expect: new RegExp(expect) }),
    })),
  };
}
