/** Follows a shell script on paper, and passes each simple command to `Shell.run`. */
import { parse, type Command, type Statement, type SyntaxNode } from 'unbash';
import { lineAt } from '../findings.ts';
import { argumentsOf, CommandError, expectKnown, valueOf, wordsOf } from './words.ts';
import { matchesPattern } from '../image/files.ts';
import { isWait } from './waiting.ts';
import { builtin } from './builtins.ts';
import type { Frame, Shell } from './state.ts';

/** Where a script is written: `file:line` for each of its lines. */
type Origin = (line: number) => string;

const GIVES_UP = /\bexit\b(?!\s+0)/;

/** Returns whether the script succeeds, given that each Node process does. */
export function runScript(text: string, origin: Origin, frame: Frame, shell: Shell): boolean {
  const placeOf = ({ pos }: { readonly pos: number }) => origin(lineAt(text, pos));
  const sourceOf = ({ pos, end }: SyntaxNode) => text.slice(pos, end);
  const script = parse(text);
  const [error] = script.errors ?? [];
  if (error !== undefined) {
    shell.found.problem(placeOf(error), `the command cannot be parsed: ${error.message}`);
    return false;
  }

  function list(statements: readonly Statement[]): boolean {
    let succeeds = true;
    for (const [index, statement] of statements.entries()) {
      const from = shell.steps.length;
      succeeds = visit(statement);
      if (frame.leaving !== null) break;
      if (!frame.stopsOnError && index < statements.length - 1) shell.mayFail(from);
    }
    return succeeds;
  }

  function visit(node: SyntaxNode): boolean {
    try {
      return frame.leaving !== null || follow(node);
    } catch (thrown) {
      if (!(thrown instanceof CommandError)) throw thrown;
      shell.found.problem(placeOf(node), thrown.message);
      return true;
    }
  }

  function follow(node: SyntaxNode): boolean {
    const source = sourceOf(node);
    switch (node.type) {
      case 'Statement': {
        const succeeds = visit(node.command);
        // `node app & wait` forwards signals, and is still one process.
        if (node.background)
          shell.background ??= { place: placeOf(node), steps: shell.steps.length };
        return succeeds;
      }
      case 'CompoundList':
        return list(node.commands);
      case 'BraceGroup':
        return visit(node.body);
      case 'Redirected':
        return visit(node.command);
      case 'Subshell': {
        const { env, cwd } = frame;
        const succeeds = visit(node.body);
        Object.assign(frame, { env, cwd, leaving: null });
        return succeeds;
      }
      case 'Function':
        frame.functions.set(node.name.value, node.body);
        return true;
      case 'AndOr': {
        const from = shell.steps.length;
        let succeeds = true;
        for (const [index, next] of node.commands.entries()) {
          const isFallback = node.operators[index - 1] === '||';
          if (isFallback !== succeeds) succeeds = visit(next);
          else if (isFallback && shell.steps.length > from) {
            const fallback = sourceOf(next);
            shell.mayFail(from, GIVES_UP.test(fallback) ? Infinity : shell.steps.length);
            if (!/^[({\s]*(?:true|:|echo|exit)\b/.test(fallback)) {
              shell.found.notes.add(`${placeOf(next)}: the command after || is never run`);
            }
          }
        }
        return succeeds;
      }
      case 'Pipeline': {
        // What follows a pipe formats the log.
        const [first, second] = node.commands;
        if (second !== undefined) shell.found.notes.add(`${placeOf(node)}: the pipe is not run`);
        const succeeds = first === undefined || visit(first);
        return node.prefixes.some(({ type }) => type === 'Negation') ? !succeeds : succeeds;
      }
      case 'If': {
        const from = shell.steps.length;
        const taken = [node, ...node.elif].find(({ clause }) => visit(clause))?.then ?? node.else;
        const other = taken === node.then ? node.else : node.then;
        const gives = GIVES_UP.test(other === undefined ? '' : sourceOf(other));
        const checked = sourceOf(node.clause).includes('$?') ? shell.steps[from - 1] : undefined;
        if (checked !== undefined && gives) checked.onFailure = Infinity;
        const conditions = shell.steps.slice(from);
        const succeeds = taken === undefined || visit(taken);
        for (const step of conditions) step.onFailure ??= gives ? Infinity : shell.steps.length;
        return succeeds;
      }
      case 'Case': {
        const word = valueOf(node.word, frame);
        expectKnown([word]);
        const item = node.items.find(({ pattern }) =>
          pattern.some((one) =>
            matchesPattern(word.replaceAll('/', ' '), valueOf(one, frame).replaceAll('/', ' ')),
          ),
        );
        return item === undefined || visit(item.body);
      }
      case 'TestCommand':
        return runScript(`[ ${source.slice(2, -2)} ]`, () => placeOf(node), frame, shell);
      case 'For':
        for (const item of node.wordlist?.flatMap((word) => wordsOf(word, frame)) ?? []) {
          frame.assign(node.name.value, item);
          if (!iterate(node.body)) break;
        }
        return true;
      case 'While': {
        // A loop waits for a server or retries a command. The step of a probe waits by itself.
        const isRetry = node.kind === 'until' || sourceOf(node.clause).startsWith('!');
        if (!isRetry && !/\b(?:break|return)\b/.test(source)) break;
        const from = shell.steps.length;
        shell.sleep(1, frame);
        if (visit(node.clause) === (node.kind === 'while')) iterate(node.body);
        if (shell.steps.slice(from).every(isWait)) shell.steps.splice(from, 1);
        else for (const step of shell.steps.slice(from)) step.onFailure = from;
        return true;
      }
      case 'Command':
        return simple(node);
      default:
    }
    const [word] = source.split(/\s/);
    throw new CommandError(`\`${word}\` needs a real shell: give the service's command as \`run\``);
  }

  /** One turn of a loop. Returns whether the loop goes on. */
  function iterate(body: SyntaxNode): boolean {
    shell.nested(() => visit(body));
    const { leaving } = frame;
    if (leaving === 'break' || leaving === 'continue') frame.leaving = null;
    return leaving === null || leaving === 'continue';
  }

  function simple(command: Command): boolean {
    const words = argumentsOf(command, frame);
    const assigned: Record<string, string> = {};
    for (const one of command.prefix) {
      if (one.type !== 'Assignment' || one.value.type !== 'Word') continue;
      assigned[one.name] = valueOf(one.value, { ...frame, env: { ...frame.env, ...assigned } });
      if (words.length === 0) frame.assign(one.name, assigned[one.name] as string);
    }
    const [name] = words;
    const socket = /\/dev\/tcp\/\S+/.exec(
      command.redirects
        .map((one) => (one.type === 'Redirect' && one.target ? valueOf(one.target, frame) : ''))
        .join(' '),
    );
    if (socket !== null) shell.waitFor(socket[0], frame);
    if (name === 'eval')
      return shell.nested(() =>
        runScript(words.slice(1).join(' '), () => placeOf(command), frame, shell),
      );
    if (name === undefined) return true;
    const body = frame.functions.get(name);
    if (body !== undefined) {
      const { params } = frame;
      frame.params = [params[0] ?? 'sh', ...words.slice(1)];
      const succeeds = shell.nested(() => visit(body));
      frame.params = params;
      if (frame.leaving === 'return') frame.leaving = null;
      return succeeds;
    }
    const status = builtin(words, frame, shell);
    if (status !== null) return status;
    const exported = Object.entries(frame.env).filter(([one]) => !frame.local.has(one));
    const env = { ...Object.fromEntries(exported), ...assigned };
    const document = command.redirects.find((one) => one.type === 'HereDoc')?.body;
    const input = document && valueOf({ parts: document.parts, value: document.text }, frame);
    const call = { env, cwd: frame.cwd, place: placeOf(command), input };
    if (name === 'exec' && words.length > 1) frame.leaving = 'exit';
    return shell.run(name === 'exec' ? words.slice(1) : words, call);
  }

  return list(script.commands);
}
