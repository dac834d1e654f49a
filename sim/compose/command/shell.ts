/** Follows a shell script on paper, and passes each simple command to `Shell.run`. */
import { parse, type Command, type Statement, type SyntaxNode } from 'unbash';
import { lineAt } from '../findings.ts';
import { argumentsOf, CommandError, valueOf, wordsOf } from './words.ts';
import { builtin } from './builtins.ts';
import { assign, type Frame, type Shell } from './state.ts';

/** Where a script is written: `file:line` for each of its lines. */
type Origin = (line: number) => string;

const WAITS = /\b(?:nc|ncat|netcat|pg_isready|psql|redis-cli|curl|wget)\b|\/dev\/tcp\//;

/** Returns whether the script succeeds, given that each Node process does. */
export function runScript(text: string, origin: Origin, frame: Frame, shell: Shell): boolean {
  const placeOf = ({ pos }: { readonly pos: number }) => origin(lineAt(text, pos));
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
      if (frame.isOver) break;
      if (!frame.stopsOnError && index < statements.length - 1) shell.mayFail(from);
    }
    return succeeds;
  }

  function visit(node: SyntaxNode): boolean {
    try {
      return frame.isOver || follow(node);
    } catch (thrown) {
      if (!(thrown instanceof CommandError)) throw thrown;
      shell.found.problem(placeOf(node), thrown.message);
      return true;
    }
  }

  function follow(node: SyntaxNode): boolean {
    const source = text.slice(node.pos, node.end);
    switch (node.type) {
      case 'Statement':
        if (node.background !== true) return visit(node.command);
        throw new CommandError('a program is one process: make what `&` starts a program too');
      case 'CompoundList':
        return list(node.commands);
      case 'BraceGroup':
        return visit(node.body);
      case 'Redirected':
        return visit(node.command);
      case 'Subshell': {
        const { env, cwd } = frame;
        const succeeds = visit(node.body);
        Object.assign(frame, { env, cwd, isOver: false });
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
            const fallback = text.slice(next.pos, next.end);
            shell.mayFail(from, /\bexit\b(?!\s+0)/.test(fallback) ? Infinity : shell.steps.length);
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
        const taken = [node, ...node.elif].find(({ clause }) => visit(clause))?.then ?? node.else;
        return taken === undefined || visit(taken);
      }
      case 'TestCommand':
        return runScript(`[ ${source.slice(2, -2)} ]`, () => placeOf(node), frame, shell);
      case 'For':
        for (const item of node.wordlist?.flatMap((word) => wordsOf(word, frame)) ?? []) {
          assign(frame, node.name.value, item);
          visit(node.body);
        }
        return true;
      case 'While': {
        // A loop around a probe waits for a server, and the probe's step does that by itself.
        const clause = text.slice(node.clause.pos, node.clause.end);
        if (!WAITS.test(clause)) break;
        const variables = /\$\{?(\w+)(?::-([^}]*))?\}?/g;
        shell.waitFor(
          clause.replaceAll(variables, (_all, name: string, usual = '') =>
            String(frame.env[name] ?? frame.params[Number(name)] ?? usual),
          ),
          frame,
        );
        return true;
      }
      case 'Command':
        return simple(node);
      default:
    }
    const [word] = source.split(/\s/);
    throw new CommandError(`\`${word}\` needs a real shell: give the service's command as \`run\``);
  }

  function simple(command: Command): boolean {
    const words = argumentsOf(command, frame);
    const assigned: Record<string, string> = {};
    for (const one of command.prefix) {
      if (one.type !== 'Assignment' || one.value.type !== 'Word') continue;
      assigned[one.name] = valueOf(one.value, { ...frame, env: { ...frame.env, ...assigned } });
      if (words.length === 0) assign(frame, one.name, assigned[one.name] as string);
    }
    const [name] = words;
    if (name === undefined) return true;
    const body = frame.functions.get(name);
    if (body !== undefined) {
      const { params } = frame;
      frame.params = [params[0] ?? 'sh', ...words.slice(1)];
      const succeeds = shell.nested(() => visit(body));
      frame.params = params;
      return succeeds;
    }
    const status = builtin(words, frame, shell);
    if (status !== null) return status;
    const exported = Object.entries(frame.env).filter(([one]) => !frame.local.has(one));
    const env = { ...Object.fromEntries(exported), ...assigned };
    const document = command.redirects.find((one) => one.type === 'HereDoc')?.body;
    const input = document && valueOf({ parts: document.parts, value: document.text }, frame);
    const call = { env, cwd: frame.cwd, place: placeOf(command), input };
    frame.isOver = name === 'exec' && words.length > 1;
    return shell.run(name === 'exec' ? words.slice(1) : words, call);
  }

  return list(script.commands);
}
