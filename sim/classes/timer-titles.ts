/**
 * What a story calls a timer. Schedules and stored runs have the name of `timers.ts`, which cannot
 * change, although it may be that of a compiler's helper or of a logger.
 */
import type { AnyNode, CallExpression } from 'acorn';
import { nodesIn, parsed } from '../support/syntax/index.ts';

/** These only pass a call or its result on, so what stands before them is the action. */
const PASSES_ON = /^(?:call|apply|bind|then|catch|finally)$/;
/** The helpers of esbuild and tsc for `#name`, whose last name is that of the member. */
const PRIVATE = /^__(?:privateMethod|privateGet|classPrivateFieldGet)$/;
const INCIDENTAL = /^(?:__\w+|log|debug|trace|info|warn|error|clear\w*|delete|forEach|map)$/;

const titlesBySource = new Map<string, string | null>();

/** `onTimeout` for `() => this.#consensus().onTimeout(round)`. Null if it has no such call. */
export function titleOf(callback: (...given: never[]) => unknown): string | null {
  if (callback.name !== '') return memberName(callback.name.replaceAll(/bound |\W/g, '')) || null;
  const source = String(callback);
  if (!titlesBySource.has(source)) titlesBySource.set(source, actionIn(source));
  return titlesBySource.get(source) ?? null;
}

/** The first call that is a statement of its own. A call on `this` comes before others. */
function actionIn(source: string): string | null {
  const root = parsed(`(${source})`);
  const results = (root === null ? [] : nodesIn(root)).flatMap(resultOf).flatMap(callsIn);
  const actions = results
    .toSorted((a, b) => a.start - b.start)
    .map((call) => ({ call, name: calledName(call) }))
    .filter(({ name }) => name !== null && !INCIDENTAL.test(name));
  const isOwn = ({ callee }: CallExpression): boolean =>
    nodesIn(callee).some((node) => node.type === 'ThisExpression');
  return (actions.find(({ call }) => isOwn(call)) ?? actions[0])?.name ?? null;
}

function resultOf(node: AnyNode): AnyNode[] {
  if (node.type === 'ExpressionStatement') return [node.expression];
  if (node.type === 'ArrowFunctionExpression') return [node.body];
  return node.type === 'ReturnStatement' && node.argument ? [node.argument] : [];
}

/** The calls that an expression makes for their effect, and so not its conditions. */
function callsIn(node: AnyNode): CallExpression[] {
  if (node.type === 'CallExpression') return [node];
  if (node.type === 'ChainExpression') return callsIn(node.expression);
  if (node.type === 'LogicalExpression') return callsIn(node.right);
  if (node.type === 'SequenceExpression') return node.expressions.flatMap(callsIn);
  if (node.type === 'ConditionalExpression')
    return [node.consequent, node.alternate].flatMap(callsIn);
  const isWrapped = node.type === 'AwaitExpression' || node.type === 'UnaryExpression';
  return isWrapped ? callsIn(node.argument) : [];
}

function calledName(node: AnyNode): string | null {
  if (node.type === 'Identifier' || node.type === 'PrivateIdentifier') return node.name;
  // tsc calls an import as `(0, module.name)()`.
  if (node.type === 'SequenceExpression') return calledName(node.expressions.at(-1) as AnyNode);
  if (node.type === 'MemberExpression') {
    const name = node.computed ? null : calledName(node.property);
    return name === null || PASSES_ON.test(name) ? calledName(node.object) : name;
  }
  if (node.type !== 'CallExpression') return null;
  const name = calledName(node.callee);
  const [first] = node.arguments;
  if (name === 'emit' && first?.type === 'Literal') return String(first.value).replaceAll(' ', '-');
  const member = node.arguments.findLast((one) => one.type === 'Identifier');
  return PRIVATE.test(name ?? '') && member ? memberName(member.name) : name;
}

/** esbuild calls `#tick` `tick_fn`, and tsc calls it `_Class_tick`. */
function memberName(compiled: string): string {
  return compiled.replace(/^_[A-Z][A-Za-z\d]*_(?=\w)|_fn\d*$/, '');
}
