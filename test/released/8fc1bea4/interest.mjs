// Pays interest at each start. Its trace depends on the last digits of Schism's Math.
import { appendFileSync, readFileSync } from 'node:fs';
import { observe } from 'schism/observe';

appendFileSync('payments', '.');
const factors = Array.from({ length: 60 }, (_, months) => 1.01 ** months);
observe({ payments: readFileSync('payments').length, factors });
setInterval(() => {}, 500);
