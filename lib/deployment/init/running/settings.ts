import { relative } from 'node:path';
import { aliasesOf, definitionOf } from '../../../core/deployment/plan.ts';
import { textOf } from '../../../core/user-files/mounted-files.ts';
import { type Line, missingPassword, portLines } from '../../../protocols/line.ts';
import { firstOf } from '../../../protocols/servers.ts';
import type { Group } from './groups.ts';
import { acceptsTls } from './handshake.ts';
import { acceptedLogins, accessTo, type LoginSearch, loginLines } from './logins.ts';
import { endpointAt, type Listener, type RunningProject } from './project.ts';

/** The services or groups of these servers, or the single ones if such a name means others too. */
export function namesOf(
  servers: readonly Pick<Listener, 'id'>[],
  { plan: { containers } }: Pick<RunningProject, 'plan'>,
): readonly string[] {
  const left = new Set(servers.map(({ id }) => id));
  const meantBy = (name: string) => containers.filter((one) => aliasesOf(one).includes(name));
  const names: string[] = [];
  for (const id of left) {
    const name = containers
      .filter((one) => one.id === id)
      .flatMap(aliasesOf)
      .find((alias) => meantBy(alias).every((one) => left.has(one.id)));
    names.push(name ?? id);
    for (const one of name === undefined ? [{ id }] : meantBy(name)) left.delete(one.id);
  }
  return names;
}

export const portsOf = (servers: readonly Listener[]): Parameters<typeof portLines>[1] =>
  servers.map((one) => ({ service: definitionOf(one), port: one.port }));

/** Names the first of the project's certificates with which clients accept these servers. */
export async function tlsLine(
  servers: readonly Listener[],
  project: RunningProject,
): Promise<Line> {
  const { files, folder } = project.read;
  const certificates = files.filter(
    (file) => /\.(pem|crt|cert?)$/.test(file.path) && textOf(file)?.includes('BEGIN CERTIFICATE'),
  );
  for (const { path } of certificates.slice(0, 20)) {
    const value = { ca: relative(folder, path) };
    const accepted = await Promise.all(
      servers.map((one) => acceptsTls(endpointAt(one, value, project))),
    );
    if (accepted.every(Boolean)) return { key: 'tls', value };
  }
  return {
    key: 'tls',
    value: { insecure: true },
    comment: 'with `ca` and `serverName` instead, clients check the certificate',
  };
}

export async function monitorLines(
  { protocol, nodes, monitors }: Group,
  search: LoginSearch,
): Promise<readonly Line[]> {
  if (protocol.monitors === undefined || monitors.length === 0) return [];
  const { keys, title, usualPort, settings } = protocol.monitors;
  const placed = [
    { key: keys.services, value: namesOf(monitors, search) },
    ...portLines(keys.port, portsOf(monitors), usualPort),
  ];
  for await (const login of acceptedLogins(monitors, search)) {
    const password = loginLines(login, monitors, search);
    if (password === undefined) continue;
    return [
      ...placed,
      ...(await settings(accessTo(firstOf(monitors), login, search), nodes)),
      ...password.map(({ value }) => ({ key: keys.password, value })),
    ];
  }
  const todo = `the ${title}s accept no password that the project contains; refer to theirs`;
  return [...placed, missingPassword(keys.password, todo)];
}
