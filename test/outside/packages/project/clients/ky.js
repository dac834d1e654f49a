import ky from 'ky';
import { askAll } from '../work.js';

await askAll((n) => ky.post('http://server/square', { json: { n }, timeout: 400 }).json());
