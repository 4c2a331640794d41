/** The system's name, in topologies, workloads and reports. */
export const RABBITMQ = 'rabbitmq';

/** The port for clients. */
export const AMQP_PORT = 5672;

/** The port of the management plugin. */
export const MANAGEMENT_PORT = 15672;

/** The account that images/rabbitmq creates. */
export const account = { user: 'blackstart', password: 'blackstart' };

/** The queue that the workloads use, in the default virtual host. */
export const QUEUE = 'messages';

/** The name of the node on a host. The host name must resolve. */
export const nodeName = (host: string): string => `rabbit@${host}`;

/** The host name by which peers reach a node, in addition to its machine's name. */
export const nodeHost = (number: number): string => `${RABBITMQ}-${number}`;
