/** The server's threshold can exceed `snapCount` by one, and a new log appears only with its first transaction. */
const extraTransactions = 10;

/** The transactions after which a ZooKeeper server has begun two snapshots. */
export const transactionsForSnapshots = (snapCount: number): number => 2 * snapCount + extraTransactions;
