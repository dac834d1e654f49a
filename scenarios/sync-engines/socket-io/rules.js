export const always = {
  'a recovered session gets each event once': ({ app }) =>
    app.every(({ recovered, repeated }) => !recovered || repeated.length === 0),
};
