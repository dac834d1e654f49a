// Maelstrom gives a node no environment, so its arguments are NAME=VALUE.
for (const argument of process.argv.slice(2)) {
  const [name, value] = argument.split('=');
  process.env[name] = value;
}
