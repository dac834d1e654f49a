import got from 'got';
import { askAll } from '../work.js';

// Without got's own retries: after a timeout while connecting, they differ between versions of Node.
const options = { timeout: { request: 400 }, retry: { limit: 0 } };
await askAll((n) => got.post('http://server/square', { json: { n }, ...options }).json());
