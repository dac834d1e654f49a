/** Reads a user's JavaScript with a parser, for what no experiment can show. */
export { declarationsIn, nodesIn, parsed, syntaxOf, withHelpers } from './parse.ts';
export { changesIn, defaultFieldsOf, secondParameterOf } from './variables.ts';
