import superagent from 'superagent';
import { askAll } from '../work.js';

await askAll(
  async (n) => (await superagent.post('http://server/square').send({ n }).timeout(400)).body,
);
