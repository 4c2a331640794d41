import { relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '../../../core/errors/errors.ts';
import { shortList } from '../../../core/text/wording.ts';
import { textOf } from '../../../core/user-files/mounted-files.ts';
import type { FenceDevice } from '../../../model/cluster/fencing/cluster-manager.ts';
import type { CommonPlan } from '../../../model/deployment/plan.ts';
import type { UserProject } from '../../../model/deployment/project.ts';
import type { Line } from '../../../protocols/line.ts';
import type { Reference } from '../../../protocols/options.ts';
import { credentialOf, valueAfter, variableIn } from '../credentials.ts';
import { type BmcsOption, IPMI_PORT, machinesOf, planBmcs, scopeOf } from './plan.ts';

interface Project {
  readonly read: UserProject;
  readonly plan: CommonPlan;
}

const OF_BMC = /(^|[._])(bmc|ipmi\w*|ilo\d?|i?drac|fenc\w+|stonith)s?([._]|$)/i;

/**
 * The BMCs that the names of variables suggest, such as `ipmi_address`. `init` provisions with them, because a
 * playbook may test its fence devices. Empty unless they are valid.
 */
export function bmcsInVariables(project: Project): BmcsOption {
  const { read, plan } = project;
  const machines = machinesOf(plan);
  const all = read.searched().variables.filter(([path]) => OF_BMC.test(path));
  const named = (ending: RegExp): readonly string[] =>
    [...new Set(all.map(([path]) => path))].filter((path) => ending.test(path));
  const nearest = (ending: RegExp, to: string): string | undefined =>
    named(ending).toSorted((one, other) => sharedStart(other, to) - sharedStart(one, to))[0];
  const isFor = (machine: string, path: string): boolean => {
    const values = machines.map((one) => read.variable(path, scopeOf(one, plan)));
    if (new Set(values).size === machines.length) return true;
    // Otherwise the variable must be in a list or map entry that names the machine.
    const entry = path.replace(/[^.]*$/, '');
    const beside = all.filter(([other]) => entry !== '' && other.startsWith(entry));
    return `.${path}.`.includes(`.${machine}.`) || beside.some(([, value]) => value === machine);
  };
  const found = machines.flatMap((machine) => {
    const address = named(/[._](ip|(ip_?)?addr(ess)?|host(name)?)$/i).find(
      (path) =>
        isFor(machine, path) &&
        !machines.includes(read.variable(path, scopeOf(machine, plan)) ?? ''),
    );
    const user = address && nearest(/(user(name)?|login)$/i, address);
    const password = address && nearest(/pass(w(or)?d)?$/i, address);
    const bmc = { address: `$${address}`, user: `$${user}`, password: `$${password}` };
    return user && password ? [[machine, bmc] as const] : [];
  });
  const option = optionOf(found, plan);
  return problemOf(option, project) === undefined ? option : {};
}

const sharedStart = (one: string, other: string): number =>
  [...one, ''].findIndex((letter, index) => letter !== other[index]);

/**
 * The setting `bmcs` for a cluster's fence devices.
 *
 * @param started those with which the project was started. They count if the cluster has no device for IPMI.
 */
export function bmcLines(
  devices: readonly FenceDevice[],
  started: BmcsOption,
  project: Project,
): readonly Line[] {
  const todos = devices.flatMap(({ id, problem }) => (problem ? `${id} ${problem}` : []));
  const found = devices.flatMap(({ id, bmc }) => {
    if (bmc === undefined) return [];
    const { machine, host, port = IPMI_PORT, user } = bmc;
    const password = referenceTo(bmc.password, machine, project);
    if (password === undefined) todos.push(`refer to the password of ${id}`);
    const named = (started[machine] ?? started['all'])?.password;
    if (named && credentialOf(named, scopeOf(machine, project.plan), project.read) !== bmc.password)
      todos.push(`the password of ${id} differs from ${named}: refer to that of the real BMC`);
    const own = {
      address: variableWith(host, machine, project) ?? host,
      ...(port !== IPMI_PORT && { port }),
      user,
      password: password ?? '$PASSWORD',
    };
    return [[machine, own] as const];
  });
  const value = found.length > 0 ? optionOf(found, project.plan) : started;
  const problem = problemOf(value, project);
  const todo = todos.length > 0 ? shortList(todos) : problem;
  const isEmpty = Object.keys(value).length === 0;
  if (isEmpty && todo === undefined) return [];
  const comment = 'they exist only inside a run (docs/guides/fencing.md)';
  return [{ key: 'bmcs', value, todo, comment, ...((isEmpty || problem) && { isExample: true }) }];
}

function referenceTo(password: string, machine: string, project: Project): Reference | undefined {
  const { files, folder } = project.read;
  const variable = variableWith(password, machine, project);
  if (variable !== undefined) return variable;
  for (const file of files) {
    const text = textOf(file) ?? '';
    const after = ['passwd', 'password'].find((key) => valueAfter(key, text) === password);
    if (after !== undefined) return { file: relative(folder, file.path), after };
  }
  return undefined;
}

/**
 * The variable that has this value. Several passwords of a project may be equal, so a name that suggests a BMC is
 * preferred.
 */
function variableWith(value: string, machine: string, { read, plan }: Project): string | undefined {
  const paths = read
    .searched()
    .variables.flatMap(([path, own]) => (own === value && variableIn(`$${path}`) ? path : []))
    .filter((path) => read.variable(path, scopeOf(machine, plan)) === value)
    .toSorted((one, other) => one.length - other.length);
  const path = paths.find((one) => OF_BMC.test(one)) ?? paths[0];
  return path && `$${path}`;
}

function optionOf(
  entries: readonly (readonly [string, BmcsOption[string]])[],
  plan: CommonPlan,
): BmcsOption {
  const [all, byMachine] = [entries[0]?.[1], Object.fromEntries(entries)];
  const areAlike = machinesOf(plan).every((one) => isDeepStrictEqual(byMachine[one], all));
  return all !== undefined && areAlike ? { all } : byMachine;
}

function problemOf(option: BmcsOption, { read, plan }: Project): string | undefined {
  try {
    planBmcs(option, plan, read);
    return undefined;
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}
