import { request } from 'undici';
import { askAll } from '../work.js';

await askAll(async (n) => {
  const options = { method: 'POST', body: JSON.stringify({ n }), headersTimeout: 400 };
  return (await request('http://server/square', options)).body.json();
});
