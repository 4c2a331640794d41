/** The service name under which a history records Blackstart's own warnings. */
export const OWN_LINES = 'blackstart';
