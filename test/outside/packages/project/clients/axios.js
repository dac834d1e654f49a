import axios from 'axios';
import { askAll } from '../work.js';

axios.defaults.baseURL = 'http://server';
await askAll(async (n) => (await axios.post('/square', { n }, { timeout: 400 })).data);
