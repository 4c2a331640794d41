/** The system's name, in topologies, workloads and reports. */
export const GALERA = 'galera';

/** The system of a member that only votes. */
export const ARBITRATOR = 'arbitrator';

export { account, SQL_PORT } from '../clients/mariadb.ts';

/** Where nodes talk to each other: Galera's group communication. */
export const PEER_PORT = 4567;

/** The service beside a node that says whether it is synced, and where it does. */
export const CLUSTERCHECK = 'clustercheck';
export const CHECK_PORT = 4569;
