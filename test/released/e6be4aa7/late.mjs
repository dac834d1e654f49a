/** @type {string[]} If all three are late, 0.7.0 fires A, B and C, and Node fires A, C and B. */
const fired = [];
const set = (id = '', ms = 0) => setTimeout(() => performance.now() > 950 && fired.push(id), ms);
set('A', 500);
set('B', 700);
setTimeout(() => performance.now() < 450 && set('C', 500), 400);
setTimeout(() => {
  if (fired.join() === 'A,B,C') throw new Error('B has fired before C');
}, 2000);
