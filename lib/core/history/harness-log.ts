/** The service name under which a history records Blackstart's own warnings. */
export const HARNESS_LOG_SERVICE = 'blackstart';
