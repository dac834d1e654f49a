// The program of `npm run bench -- start`.
let count = 0;
setInterval(() => console.log(++count), 100);
