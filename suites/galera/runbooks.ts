import { runbook } from '../support/runbook.ts';

export const galeraBootstrap = runbook('galera-bootstrap');
export const galeraBootstrapWrongNode = runbook('galera-bootstrap-wrong-node');
export const galeraReplaceNode = runbook('galera-replace-node');
export const galeraReplaceTwoNodes = runbook('galera-replace-two-nodes');
export const galeraSchemaChangeRsu = runbook('galera-schema-change-rsu');
export const galeraSchemaChangeToi = runbook('galera-schema-change-toi');
