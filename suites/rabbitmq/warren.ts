import { runbook } from '../support/runbook.ts';

export const rabbitmqWarren = runbook('rabbitmq-warren');
export const rabbitmqWarrenWithoutDisk = runbook('rabbitmq-warren-without-disk');
