// The rule of greeting.yaml.
/** @type {import('schism/programs').Rules} */
export const always = {
  once: ({ inbox = [] }) => inbox.every((one) => one['greetings'] !== 2),
};
