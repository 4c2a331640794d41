import { runbook } from '../support/runbook.ts';

export const rabbitmqPairBothDied = runbook('rabbitmq-pair-both-died');
export const rabbitmqPairBothDiedOneStarted = runbook('rabbitmq-pair-both-died-one-started');
export const rabbitmqPairBothReturn = runbook('rabbitmq-pair-both-return');
export const rabbitmqPairBothReturnWrongOrder = runbook('rabbitmq-pair-both-return-wrong-order');
export const rabbitmqPairDiskLeft = runbook('rabbitmq-pair-disk-left');
export const rabbitmqPairDiskLeftRenamed = runbook('rabbitmq-pair-disk-left-renamed');
export const rabbitmqPairFirstGone = runbook('rabbitmq-pair-first-gone');
export const rabbitmqPairFirstGoneReturns = runbook('rabbitmq-pair-first-gone-returns');
export const rabbitmqPairLastGone = runbook('rabbitmq-pair-last-gone');
export const rabbitmqPairLastGoneForced = runbook('rabbitmq-pair-last-gone-forced');
export const rabbitmqPairNothingLeft = runbook('rabbitmq-pair-nothing-left');
export const rabbitmqPairNothingLeftNoBackup = runbook('rabbitmq-pair-nothing-left-no-backup');
