/** Reads a user's JavaScript with a parser, for what no experiment can show. */
export { declarationsIn, nodesIn, syntaxOf, withHelpers, type Declaration } from './parse.ts';
export { changesIn, secondParameterOf } from './variables.ts';
