import send from 'node-fetch';
import { askAll } from '../work.js';
import { post } from './post.js';

await askAll((n) => post(n, { send }));
