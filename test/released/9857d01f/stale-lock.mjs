// Crashes if its last life has left a lock file.
import fs from 'node:fs';

if (fs.existsSync('/lock')) throw new Error('lock 7 is still held');
fs.writeFileSync('/lock', '');
setInterval(() => {}, 60_000);
