/**
 * Finds in the text of a rule what it does with numbers and strings, which no proxy can see.
 * Patterns are enough, because their matches only lead to warnings, or keep an argument from a rule
 * that has a default for it.
 */

export type Literal = string | number | boolean;

export interface RuleCode {
  /** As in `node.role === 'leader'`. */
  readonly comparisons: readonly { readonly field: string; readonly literal: Literal }[];
  /** As in `node.ballot.round`. */
  readonly chains: readonly { readonly field: string; readonly member: string }[];
  /** The fields that it compares with undefined, if it does not mention null. */
  readonly optional: readonly string[];
  /** Whether it uses `node.leader` only as a condition. */
  readonly testsLeader: boolean;
  /** The variables of its module that it changes. */
  readonly variables: readonly string[];
  /** Whether its body has a default for a second parameter, which is not the time. */
  readonly hasOwnDefault: boolean;
  /** Whether the name may be the key in `table[key]`, and so is no misspelt field. */
  mayCompute(name: string): boolean;
}

const COMMENT = /(?:^|\s)\/\/.*|\/\*[^]*?\*\//g;
const DECLARATION = /^(?:export )?(?:const|let|var|function) (\w+)/;
const LITERAL = /'[^'\n]*'|"[^"\n]*"|(?:true|false|\d+)\b/.source;
const COMPARISON = new RegExp(
  String.raw`(\.?)\b(?<!typeof [\w.?[\]]*)(\w+)\s*(?:[!=]==?|[<>]=?)\s*(${LITERAL})`,
  'g',
);
const CHAIN = /(\.?)\b(\w+)(?=\??\.([a-zA-Z]\w*)|(?:\?\.)?\[)/g;
const OPTIONAL = /\b\w+(?=\s*[!=]==\s*undefined)/g;
const LEADER_TEST = /(?:(?:filter|some|find)\([\w() ]+=>|&&|!)\s*\w+\.leader(?=\s*(?:\)|&&|\|\|))/g;
const WRITE = /\.(?:set|add|push)\(|\+\+|\s*(?:[-+]|[|&?]{2})?=(?![=>])/.source;
const CHANGE = new RegExp(
  String.raw`(?<![.\w])(\w+)(?:\.\w+|\[[^\]\n]*\])*(?:${WRITE})|\+\+(\w+)`,
  'g',
);

/** A rule in a test has no `moduleText`, and may change the test's variables on purpose. */
export function codeOf(ruleText: string, moduleText?: string): RuleCode {
  const declarations = declarationsIn(moduleText ?? '');
  const text = withHelpers(ruleText.replaceAll(COMMENT, ''), declarations);
  // A bare name may be a field that the rule has destructured.
  const isField = ([, dot, name = '']: RegExpExecArray): boolean =>
    dot === '.' ||
    (!declares(text, name) && new RegExp(`{[\\w\\s,]*\\b${name}\\s*[,}]`).test(text));
  const changed = [...text.matchAll(CHANGE)].map(([, name, counter]) => name ?? counter ?? '');
  const hasLookup = /[\w)\].]\s*\[[a-zA-Z]/.test(text);
  const words = new Set(text.split(/\W+/));
  return {
    comparisons: [...text.matchAll(COMPARISON)]
      .filter(isField)
      .map(([, , field = '', literal = '']) => ({ field, literal: valueOf(literal) })),
    chains: [...text.matchAll(CHAIN)]
      .filter(isField)
      .map(([, , field = '', member = '0']) => ({ field, member })),
    optional: text.includes('null') ? [] : (text.match(OPTIONAL) ?? []),
    testsLeader: /\.leader\b/.test(text) && !/\.leader\b/.test(text.replaceAll(LEADER_TEST, '')),
    hasOwnDefault: !/nowMs|sinceFaultMs/.test(text) && defaultsSecondParameter(ruleText),
    mayCompute: (name) => hasLookup && !words.has(name),
    variables: [...new Set(changed)].filter((name) => {
      const value = declarations.get(name);
      if (value === undefined) return moduleText !== undefined && isOuterObject(text, name);
      // A weak map is a cache, whose keys end with their run.
      return !value.includes('new Weak') && !declares(text, name);
    }),
  };
}

/** As in `most ?? 3`, `most ||= 3`, `if (!most) most = 3` or `most === undefined ? 3 : most`. */
function defaultsSecondParameter(ruleText: string): boolean {
  const text = ruleText.replaceAll(COMMENT, '');
  const name = /^[^(]*\(\s*(?:\w+|\[[^\]]*\])\s*,\s*(\w+)/.exec(text)?.[1];
  if (name === undefined) return false;
  const fallback = String.raw`\?\?|\|\||=(?![=>])|[!=]==?[\w\s'"]+\?[^.]|\?\s*${name}\b`;
  return new RegExp(String.raw`(?<![.!\w])${name}\s*(?:${fallback})`).test(text);
}

/** The text after each name that the module declares without indentation. */
function declarationsIn(moduleText: string): Map<string, string> {
  const declarations = new Map<string, string>();
  for (const statement of moduleText.replaceAll(COMMENT, '').split(/\n(?=\w)/)) {
    const [head, name] = DECLARATION.exec(statement) ?? [];
    if (head && name) declarations.set(name, statement.slice(head.length));
  }
  return declarations;
}

function withHelpers(ruleText: string, declarations: ReadonlyMap<string, string>): string {
  const texts = new Set([ruleText]);
  for (const text of texts) {
    // Skips strings, because a word of a message names no helper.
    for (const [word] of text.matchAll(/'[^'\n]*'|"[^"\n]*"|(?<![\w)]\.)\b\w+/g)) {
      const helper = declarations.get(word);
      if (helper !== undefined) texts.add(helper);
    }
  }
  return [...texts].join(';\n');
}

function declares(text: string, name: string): boolean {
  return new RegExp(`\\b(?:const|let|var) ${name}\\b`).test(text);
}

/** A parameter or a local variable would also occur without a member. */
function isOuterObject(text: string, name: string): boolean {
  return name !== 'this' && !new RegExp(`(?<![\\w)]\\.)\\b${name}\\b(?![.[])`).test(text);
}

function valueOf(literal: string): Literal {
  if (/^\d/.test(literal)) return Number(literal);
  return /^['"]/.test(literal) ? literal.slice(1, -1) : literal === 'true';
}
