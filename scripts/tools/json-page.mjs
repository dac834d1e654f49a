// The fields of `--json`, from the types of the values that the commands print.

import ts from 'typescript';
import { checker, commentOf, isLibrary, program } from './public-names.mjs';

const INTRODUCTION =
  'These are the fields of [the output of `--json`](../commands.md#json-output), by command. ' +
  'A field with `?` may be absent. The types that the fields link to are at the end.';

/** A longer union of literals, such as the codes of reasons, is shown as `string`. */
const MOST_LITERALS = 12;

/** The interfaces that the page has linked to, by their headings. */
const linked = new Map();

export function jsonPage() {
  const commands = new Map();
  const files = program.getSourceFiles().toSorted((a, b) => (a.fileName < b.fileName ? -1 : 1));
  for (const file of files) {
    const place = /\/sim\/cli\/(?:([\w-]+)\/)?/.exec(file.fileName);
    if (place === null) continue;
    const command = place[1] ?? 'any command that ends early';
    const forms = printedValues(file);
    if (forms.length > 0) commands.set(command, [...(commands.get(command) ?? []), ...forms]);
  }
  const sections = [...commands]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([command, forms]) => `## ${command}\n\n${formsText(forms)}`);
  // Listing the fields of one interface may link to further ones, which this loop then visits.
  for (const [name, type] of linked) sections.push(`## Type ${name}\n\n${fieldList(type, [])}`);
  return `${INTRODUCTION}\n\n${sections.join('\n')}`;
}

const isCallOf = (node, callee) =>
  ts.isCallExpression(node) && callee.test(node.expression.getText());

/** Finds `print(… JSON.stringify(value) …)`, and a campaign's `printLine('type', value)`. */
function printedValues(node, found = []) {
  if (isCallOf(node, /^(?:printLine|this\.report)$/) && ts.isStringLiteral(node.arguments[0])) {
    found.push({ lineType: node.arguments[0].text, value: node.arguments[1] });
  } else if (isCallOf(node, /^(?:JSON\.stringify|toJson)$/) && ts.isTemplateSpan(node.parent)) {
    const isPrinted = ts.findAncestor(node, (outer) => isCallOf(outer, /\.print$/)) !== undefined;
    if (isPrinted) found.push({ value: node.arguments[0] });
  }
  ts.forEachChild(node, (child) => void printedValues(child, found));
  return found;
}

function formsText(forms) {
  if (new Set(forms.map(formText)).size === 1) return formText(forms[0]);
  const sections = forms.map((form) => `### ${formTitle(form)}\n\n${formText(form)}`);
  return [...new Set(sections)].join('\n');
}

/** A command with several forms says when it prints each, in a comment above the statement. */
function formTitle({ lineType, value }) {
  const statement = ts.findAncestor(value, ({ parent }) => ts.isBlock(parent));
  const title = /\/\/ JSON form: (.*)/.exec(statement.getFullText())?.[1];
  if (title !== undefined) return title;
  if (lineType !== undefined) return `A \`${lineType}\` line`;
  throw new Error(`${value.getText()} needs a comment "// JSON form: TITLE" above its statement`);
}

function formText({ lineType, value }) {
  const type = checker.getTypeAtLocation(value);
  const fields = fieldList(type, []);
  if (fields === '') throw new Error(`${value.getText()} needs a type that names its fields`);
  if (lineType !== undefined) return `- \`type\`: \`"${lineType}"\`\n${fields}`;
  return `${checker.isArrayType(type) ? 'A list of objects with these fields:\n\n' : ''}${fields}`;
}

const alternatives = (type) => (type.isUnion() ? type.types : [type]);
const isUndefined = ({ flags }) => (flags & ts.TypeFlags.Undefined) !== 0;
const isObject = ({ flags }) => (flags & ts.TypeFlags.StructuredType) !== 0;
const isInterface = ({ symbol }) => symbol?.flags & ts.SymbolFlags.Interface && !isLibrary(symbol);

/** The type of a list's items or a map's values. Undefined for any other type. */
function itemType(type) {
  if (!isObject(type)) return undefined;
  if (checker.isArrayLikeType(type)) return type.getNumberIndexType();
  return type.getProperties().length === 0 ? type.getStringIndexType() : undefined;
}

/** The object types with fields in a type, also those in its lists and maps. */
function objectsIn(type, outer = []) {
  if (outer.includes(type)) return [];
  return alternatives(type)
    .filter(isObject)
    .flatMap((one) => (itemType(one) ? objectsIn(itemType(one), [...outer, type]) : [one]));
}

/** The fields of all alternatives as one nested list. `outer` has the types around this one. */
function fieldList(type, outer) {
  if (outer.includes(type)) return '';
  const objects = objectsIn(type).filter((one) => outer.length === 0 || !claimSection(one));
  const all = objects.flatMap((one) => one.getProperties());
  const names = new Set(all.map(({ name }) => name));
  const lines = [...names].map((name) => {
    const fields = all.filter((field) => field.name === name);
    const value = checker.getUnionType(fields.map(fieldType));
    const isOptional = fields.length < objects.length || alternatives(value).some(isUndefined);
    const about = `${typeText(value)}. ${commentOf(fields[0])}`.trimEnd();
    const line = `${'  '.repeat(outer.length)}- \`${name}\`${isOptional ? '?' : ''}: ${about}\n`;
    return `${line}${fieldList(value, [...outer, type])}`;
  });
  return lines.join('');
}

function typeText(type, outer = []) {
  if (outer.includes(type)) return 'any value';
  const present = alternatives(type).filter((one) => !isUndefined(one));
  const texts = present.map((one) => {
    if (one.isStringLiteral()) {
      return present.length > MOST_LITERALS ? 'string' : `\`"${one.value}"\``;
    }
    if (one.flags & (ts.TypeFlags.Any | ts.TypeFlags.Unknown)) return 'any value';
    if (!isObject(one)) return checker.typeToString(checker.getBaseTypeOfLiteralType(one));
    const item = itemType(one);
    if (item === undefined) return claimSection(one) ? linkTo(one) : 'object';
    if (item.flags & ts.TypeFlags.Never) return 'empty list';
    return `${checker.isArrayLikeType(one) ? 'list' : 'map'} of ${typeText(item, [...outer, type])}`;
  });
  if (texts.length > 1 && texts.some((text) => text.endsWith('any value'))) return 'any value';
  return [...new Set(texts)].join(' or ');
}

/** Gives an interface a section of its own, unless another one has taken its name. */
function claimSection(type) {
  if (!isInterface(type)) return false;
  if (!linked.has(type.symbol.name)) linked.set(type.symbol.name, type);
  return linked.get(type.symbol.name) === type;
}

const linkTo = ({ symbol: { name } }) => `[${name}](#type-${name.toLowerCase()})`;

/** An object literal widens `'same'` to `string`, but its expression still has the literal. */
function fieldType(field) {
  const type = checker.getTypeOfSymbol(field);
  if (!(type.flags & ts.TypeFlags.String) || field.declarations?.length !== 1) return type;
  const [node] = field.declarations;
  const written = ts.isShorthandPropertyAssignment(node)
    ? checker.getTypeOfSymbol(checker.getShorthandAssignmentValueSymbol(node))
    : checker.getTypeAtLocation(node.initializer ?? node);
  return alternatives(written).every((one) => one.isStringLiteral()) ? written : type;
}
