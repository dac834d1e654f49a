/** Words and constructions that readers stumble over, each with what to write instead. */
import { lineOf, type Finding, type SourceFile } from './source.ts';

const rejected: readonly (readonly [RegExp, string])[] = [
  [
    /\b(?:whoever|nobody|somebody|anybody|everybody)\b/gi,
    'name the actor: "the caller", "no node"',
  ],
  [/(?<=^|[.*/] )Who (?!is (?:the )?leader)[a-z]+/gm, 'name the actor: "A client that…"'],
  [/\bso (?:many|much|long|often)\b(?! (?:that|as)\b)/gi, 'name the parameter, or say "this many"'],
  [/, for (?:it|they|there|we) (?:is|are|has|have|does|do|can|may|would)\b/g, 'say "because"'],
  [/\b(?:stands?|stood) still\b/gi, 'say "is paused" or "makes no progress"'],
  [/\bliars?\b/gi, 'say "Byzantine node"'],
  [/\bmend(?:s|ed|ing)?\b/gi, 'say "fix"'],
  [/\border to end\b/gi, 'say "SIGTERM"'],
  [/\bour own fault\b/gi, 'say "internal error"'],
  [/\bunder way\b/gi, 'say "in flight" or "in progress"'],
  [/\bby chance\b|\bluck\b/gi, 'say "at random", or name the seed'],
  [/\bquarry\b/gi, 'say "failure"'],
  [/\bdeeds?\b/gi, 'say "outputs"'],
  [/\btales?\b/gi, 'say "story"'],
];

/** Names that are released or stored keep their spelling, and so does anything in backticks. */
const names =
  /`[\w:{}/. -]+`|(?:\{|\bheal:? )liars|'(?:liars?|nobody|mend)[\w-]*'|[\w/]+-liars?\b[\w-]*/g;

/** `prose` is the file's text, with everything that is not prose replaced by spaces. */
export function checkWording({ path, text }: SourceFile, prose: string = text): Finding[] {
  const checked = prose.replaceAll(names, (name) => ' '.repeat(name.length));
  return rejected.flatMap(([pattern, advice]) =>
    Array.from(checked.matchAll(pattern), (match) => ({
      path,
      line: lineOf(text, match.index),
      message: `"${match[0]}": ${advice}`,
    })),
  );
}

/** Comments and quoted text: all that `code` has blanked out. */
export function proseOf(text: string, code: string): string {
  return code.replaceAll(/ +|[^\n' ]+/g, (run, at: number) =>
    run.startsWith(' ') ? text.slice(at, at + run.length) : ' '.repeat(run.length),
  );
}
