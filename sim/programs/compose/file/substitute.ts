/** Variable substitution as Compose, its env files and Dockerfiles define it. */

export interface Substitution {
  lookUp(name: string): string | undefined;
  problem(message: string): void;
  /** Called for a variable that has neither a value nor a default. */
  unset?(name: string): void;
}

const START = /\$(?:(\$)|([a-z_]\w*)|\{([a-z_]\w*)(\}|:?[-+?])|\{)/iy;
const MAX_DEPTH = 50;

/** Replaces `$A`, `${A}`, `${A:-default}`, `${A:+other}` and `${A:?error}`; `$$` is a dollar. */
export function substitute(text: string, how: Substitution, depth = 0): string {
  let result = '';
  let at = 0;
  for (let next = text.indexOf('$'); next >= 0; next = text.indexOf('$', at)) {
    result += text.slice(at, next);
    START.lastIndex = next;
    const [whole = '$', dollar, bare, braced, operator = '}'] = START.exec(text) ?? [];
    at = next + whole.length;
    if (whole === '$' || dollar !== undefined) {
      result += '$';
      continue;
    }
    const name = bare ?? braced;
    const end = operator === '}' ? at : closingBrace(text, at);
    if (name === undefined || end < 0 || depth > MAX_DEPTH) {
      how.problem('invalid substitution: write ${NAME} or ${NAME:-default}, or $$ for a dollar');
      return result;
    }
    const value = how.lookUp(name);
    if (operator === '}') {
      if (value === undefined) how.unset?.(name);
      result += value ?? '';
      continue;
    }
    const operand = text.slice(at, end);
    at = end + 1;
    const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'));
    if (operator.endsWith('+')) result += isSet ? substitute(operand, how, depth + 1) : '';
    else if (isSet) result += value;
    else if (operator.endsWith('-')) result += substitute(operand, how, depth + 1);
    else how.problem(`${name} is required${operand && ` (${operand})`}: set it in .env`);
  }
  return result + text.slice(at);
}

function closingBrace(text: string, from: number): number {
  let open = 1;
  for (let at = from; at < text.length; at++) {
    if (text[at] === '{') open++;
    else if (text[at] === '}' && --open === 0) return at;
  }
  return -1;
}
