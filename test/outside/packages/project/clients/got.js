import got from 'got';
import { askAll } from '../work.js';

const options = { timeout: { request: 400 }, retry: { methods: ['POST'], backoffLimit: 100 } };
await askAll((n) => got.post('http://server/square', { json: { n }, ...options }).json());
