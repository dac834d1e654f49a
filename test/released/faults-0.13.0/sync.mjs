// Prints how long each sync takes.
import fs from 'node:fs';

const file = fs.openSync('journal', 'a');
setInterval(() => {
  const began = Date.now();
  fs.fsyncSync(file);
  console.log(Date.now() - began);
}, 300);
