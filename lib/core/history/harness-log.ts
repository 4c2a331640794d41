/** The service name under which a history records Blackstart's own warnings. */
export const HARNESS_LOG_SERVICE = 'blackstart';

/** The words before each action of a repair, in such a line. */
export const NEEDED_OPERATOR = 'needed an operator';
