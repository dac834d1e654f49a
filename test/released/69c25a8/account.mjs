// Spends its balance down to LIMIT, and shows `overdrawn` only if that is below zero.
import { observe } from 'schism/observe';

let balance = 3;
setInterval(() => {
  if (balance > Number(process.env['LIMIT'])) balance--;
  observe({ balance });
  if (balance < 0) observe({ overdrawn: true });
}, 100);
