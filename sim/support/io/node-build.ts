/** The build of Node that runs Schism: `v26.15.1 linux-x64`. */
export const NODE_BUILD: string = `${process.version} ${process.platform}-${process.arch}`;
