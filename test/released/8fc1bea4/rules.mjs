// The rule of interest.yaml.
/** @type {Record<string, import('schism/programs').KeyedRule>} */
export const always = {
  once: ({ bank = [] }) =>
    bank.every((one) => one['payments'] !== 2) || { key: 'paid twice', message: '2 payments' },
};
