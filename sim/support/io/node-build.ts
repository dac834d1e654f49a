/** The build of Node that runs Schism: `v20.19.0 linux-x64`. */
export const NODE_BUILD: string = `${process.version} ${process.platform}-${process.arch}`;
