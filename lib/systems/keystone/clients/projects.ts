import { Agent } from 'node:http';
import mysql from 'mysql2/promise';
import type { Host } from '../../../core/cluster/machine.ts';
import type { DataModel } from '../../../core/model/system.ts';
import { requestHttp } from '../../../protocols/http/request.ts';
import { API_PORT, administrator, databaseAccount, SQL_PORT } from '../names.ts';
import { endpointAt } from './address.ts';
import { issueToken } from './login.ts';
import { numberedFrom, projectsIn } from './project-list.ts';
import { openClient, type RequestMapping } from './session.ts';

/** Long, because the list grows with the number of projects. */
const READ_WITHIN_MS = 30_000;

/** Waits until everything that the cluster has committed so far is applied on this node, too. */
const CAUGHT_UP = 'SET SESSION wsrep_sync_wait = 15';

const PREFIX = 'project-';
const LIST = `/v3/projects?domain_id=${administrator.domain}`;
const NAMES = 'SELECT name FROM project WHERE domain_id = ? AND is_domain = 0';

export interface ProjectsOptions {
  readonly endpoints: (machines: readonly Host[]) => readonly string[];
  readonly copy: (self: Host) => string;
}

/**
 * A set stored as the projects of one domain. Adding 7 creates `project-7`, and status 201
 * acknowledges it.
 */
export const keystoneProjects = ({ endpoints, copy }: ProjectsOptions): DataModel => ({
  notApplicable: { duplicates: 'the name of a project is unique in its domain' },
  prepare: async () => undefined,
  open: (machines, options) => openClient(machines, options, { endpoints, words }),
  readAll: (machine) => storedProjects(machine, copy),
});

const words: RequestMapping = {
  needsToken: () => true,
  request: ({ f, value }, token) =>
    f === 'read'
      ? { path: LIST, headers: { 'x-auth-token': token } }
      : {
          path: '/v3/projects',
          method: 'POST',
          headers: { 'x-auth-token': token, 'content-type': 'application/json' },
          body: JSON.stringify({
            project: { name: `${PREFIX}${value}`, domain_id: administrator.domain },
          }),
        },
  good: ({ f }) => (f === 'read' ? 200 : 201),
  value: ({ f }, answered) =>
    f === 'read' && answered?.status === 200 ? [...listed(answered.body)] : undefined,
};

/** Throws for a truncated list, which cannot show whether an element is missing. */
function listed(body: string): readonly number[] {
  const { names, isWhole } = projectsIn(body);
  if (isWhole) return numbersIn(names);
  throw new Error('Keystone truncated its list of projects: list_limit');
}

const numbersIn = (names: readonly string[]): readonly number[] =>
  names.filter((name) => name.startsWith(PREFIX)).map((name) => Number(name.slice(PREFIX.length)));

/**
 * The projects that both this machine's Keystone and its database replica have. A project missing
 * from either counts as lost there. The replica catches up first.
 */
async function storedProjects(
  machine: Host,
  copy: (self: Host) => string,
): Promise<readonly number[]> {
  const kept = new Set(await namesInDatabase(copy(machine)));
  return (await listProjects(machine)).filter((number) => kept.has(number));
}

async function namesInDatabase(address: string): Promise<readonly number[]> {
  const { address: host, port } = endpointAt(address, SQL_PORT);
  const connection = await mysql.createConnection({
    ...databaseAccount,
    host,
    port,
    connectTimeout: READ_WITHIN_MS,
    maxPreparedStatements: 1,
    rowsAsArray: true,
  });
  try {
    await connection.query(CAUGHT_UP);
    const [rows] = await connection.query<mysql.RowDataPacket[][]>({
      sql: NAMES,
      values: [administrator.domain],
      timeout: READ_WITHIN_MS,
    });
    return numbersIn(rows.map(([name]) => String(name)));
  } finally {
    connection.destroy();
  }
}

async function listProjects({ name, address }: Host): Promise<readonly number[]> {
  const endpoint = { name, address, port: API_PORT };
  const token = await issueToken(endpoint, { scope: 'project', withinMs: READ_WITHIN_MS });
  const question = { ...endpoint, headers: { 'x-auth-token': token } };
  const how = { agent: new Agent(), withinMs: READ_WITHIN_MS };
  const names = await numberedFrom(PREFIX, async (filter) => {
    const { status, body } = await requestHttp({ ...question, path: `${LIST}&${filter}` }, how);
    if (status === 200) return projectsIn(body);
    throw new Error(`${name}: its projects can't be listed: status ${status}`);
  });
  return numbersIn(names);
}
