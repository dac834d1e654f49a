// The rule of account.yaml.
/** @type {import('schism/programs').Rules} */
export const always = { covered: ({ account = [] }) => account.every((one) => !one['overdrawn']) };
