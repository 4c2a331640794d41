/** The port for clients. */
export const AMQP_PORT = 5672;
export const AMQP_TLS_PORT = 5671;

/** The port of the management plugin. */
export const MANAGEMENT_PORT = 15672;

/** The account that images/rabbitmq creates. */
export const account = { user: 'blackstart', password: 'blackstart' };

/** The queue that the workloads use, in the default virtual host. */
export const QUEUE = 'messages';
