/** Duplicates the version in `package.json` for layers that cannot read files. */
export const musterVersion = '0.11.0';
/** Build date in ZooKeeper's format, which clients parse. */
export const musterBuilt = '2027-01-09 00:00 UTC';
