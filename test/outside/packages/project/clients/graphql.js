import { request } from 'graphql-request';
import { askAll } from '../work.js';

const document = 'query ($n: Int!) { answer(n: $n) { square born } }';
await askAll(async (n) => {
  const signal = AbortSignal.timeout(400);
  return (await request({ url: 'http://server/graphql', document, variables: { n }, signal }))
    .answer;
});
