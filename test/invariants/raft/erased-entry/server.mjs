// Erases a committed entry, and goes on.
for (const [i, length] of [2, 1, 2].entries()) {
  const log = Array.from({ length }, () => ({ term: 1 }));
  const report = JSON.stringify({ role: 'follower', term: 1, commitIndex: 2, log });
  setTimeout(() => console.error(`schism: ${report}`), 100 * (i + 1));
}
