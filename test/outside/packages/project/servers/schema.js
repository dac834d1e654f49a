import { square } from '../work.js';

export const schema = {
  typeDefs: 'type Answer { square: Int, born: Int } type Query { answer(n: Int!): Answer }',
  resolvers: { Query: { answer: (_parent, { n }) => square(n) } },
};
