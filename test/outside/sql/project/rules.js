const taken = (app) => app.flatMap((one) => one.taken ?? []);

export const always = {
  'nothing is taken twice': ({ app }) => new Set(taken(app)).size === taken(app).length,
  'one job runs at a time': ({ app }) =>
    app.filter((one) => 'running' in one && one.running > 0).length <= 1,
};

export const sometimes = { 'all six are taken': ({ app }) => taken(app).length === 6 };
