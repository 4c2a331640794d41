import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { originOf } from '../../core/schema/recipe.ts';
import { isRecord } from '../../core/text/json.ts';
import type { Difference } from '../../core/user-files/difference.ts';
import { PROJECT_FILE } from '../../core/user-files/project-file.ts';
import {
  type ChangedKey,
  changedKeys,
  describeKey,
  valueAt,
  withValueAt,
} from '../../model/deployment/changed-keys.ts';
import { counterpart, type ProjectFolders } from '../../model/deployment/versions.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { platformPlanOf } from '../../model/scenario/topology.ts';
import { deploymentIn } from '../../platforms/index.ts';
import { documentOf } from '../../scenario/files/document-of.ts';
import { scenarioOf } from '../../scenario/files/scenario-of.ts';
import { splitReference } from '../../scenario/files/several-scenarios.ts';
import { documentSchema, type ScenarioDocument } from '../../scenario/files/syntax/document.ts';
import { isRetired } from './project-retired.ts';

/** One scenario on the two projects. */
export interface ScenarioArms {
  readonly baseline: Scenario;
  readonly candidate: Scenario;
}

/** Scenarios for a gate, and the changes of blackstart.yaml that are the reason for them. */
export interface KeptScenarios {
  readonly arms: readonly ScenarioArms[];
  readonly differences: readonly Difference[];
}

export interface KeptScenariosOptions {
  /** All scenarios of the candidate. */
  readonly candidates: readonly Scenario[];
  /** The names of `--scenario`. */
  readonly chosen: readonly string[] | undefined;
  readonly folders: ProjectFolders;
  readonly retired: readonly string[];
}

type Options = Readonly<Record<string, unknown>>;

/**
 * The baseline's scenarios that the candidate has removed or changed, on both projects. A change
 * must not be able to weaken its own test. The gate cannot rank two tests, so it runs the old one
 * too, unless the new one only adds to it.
 */
export function keptScenarios(
  baselines: readonly Scenario[],
  options: KeptScenariosOptions,
): KeptScenarios {
  const all = baselines.map((one) => keep(one, options));
  return {
    arms: all.flatMap(({ arms }) => arms),
    differences: all.flatMap(({ differences }) => differences),
  };
}

function keep(
  old: Scenario,
  { candidates, chosen, folders, retired }: KeptScenariosOptions,
): KeptScenarios {
  const namesake = candidates.find(({ name }) => name === old.name);
  const isChosen = ({ name }: Scenario) => chosen?.includes(name) ?? true;
  // A scenario may only have got another name.
  const same =
    namesake ?? candidates.find((one) => isChosen(one) && weakenedParts(old, one).length === 0);
  const now = optionsOf(same ?? candidates[0] ?? old);
  const before = withoutRetired(onCandidate(old, now, folders), now, (name) =>
    isRetired(name, old, retired),
  );
  const keys = changedKeys(before, now, 3).filter((key) => !isTrusted(key));
  const parts =
    same === undefined ? [{ path: [], before: old, after: same }] : weakenedParts(old, same);
  if (keys.length + parts.length === 0) return { arms: [], differences: [] };
  const about = (top: readonly string[], key: ChangedKey) => ({
    file: PROJECT_FILE,
    ...describeKey({ ...key, path: [...top, ...key.path] }),
  });
  const ofScenario = (judged: Pick<Difference, 'status' | 'reason'>) =>
    parts.map((part): Difference => ({ ...about(['scenarios', old.name], part), ...judged }));
  if (!isChosen(same ?? old)) {
    const reason = "--scenario leaves the baseline's scenario out";
    return { arms: [], differences: ofScenario({ status: 'not judged', reason }) };
  }
  const name = namesake === undefined ? old.name : `${old.name}-of-baseline`;
  const { scenario, left } = withOldOptions(
    { ...documentIn(old), name },
    { topology: old.topology.name, before, now, keys },
  );
  const isNeeded = scenario !== undefined && parts.length + keys.length > left.length;
  const impossible = {
    status: 'not judged',
    reason: "the baseline's test does not fit the candidate's project",
  } as const;
  const kept = { status: 'exercised', reason: "the baseline's test is run too" } as const;
  const { file: _, ...unsaved } = old;
  return {
    arms: isNeeded ? [{ baseline: { ...unsaved, name }, candidate: scenario }] : [],
    differences: [
      ...ofScenario(scenario === undefined ? impossible : kept),
      ...keys.map((key) => ({
        ...about(['topology'], key),
        ...(left.includes(key) ? impossible : kept),
      })),
    ],
  };
}

/**
 * The parts of a scenario that differ, except its topology, assertions that were only added, and
 * waivers that were only removed.
 */
function weakenedParts(old: Scenario, now: Scenario): readonly ChangedKey[] {
  const [before, after] = [old, now].map((one) => {
    const { name: _, title: __, topology: ___, ...test } = documentIn(one);
    return test;
  });
  const hasAll = old.expect.every((one) => now.expect.some((its) => isDeepStrictEqual(one, its)));
  const waivesNoMore = (now.waivers ?? []).every((one) =>
    old.waivers?.some((its) => isDeepStrictEqual({ ...one, reason: its.reason }, its)),
  );
  return changedKeys(before, after, 1).filter(
    ({ path: [part] }) => !(part === 'expect' && hasAll) && !(part === 'waivers' && waivesNoMore),
  );
}

export function documentIn(scenario: Scenario): ScenarioDocument {
  const document = documentOf(scenario);
  if ('because' in document) throw new RangeError(document.because.join('; '));
  return document;
}

/** The options of a scenario's topology. */
export function optionsOf({ topology }: Scenario): Options {
  const origin = originOf(topology);
  if ('because' in origin) throw new RangeError(origin.because);
  return { ...origin.given };
}

export const sharesTopology = (one: Scenario, other: Scenario): boolean =>
  isDeepStrictEqual(optionsOf(one), optionsOf(other));

export const pathsAt = (options: Options, key: string): readonly string[] | undefined =>
  z.array(z.string()).optional().parse(options[key]);

/** The options that name a script of the project. On a platform with playbooks, `rollout` is a command. */
export const scriptsOf = (scenario: Scenario): readonly (readonly [key: string, path: string])[] =>
  (platformPlanOf(scenario.topology).parts.has.includes('playbook')
    ? []
    : ['afterUp', 'rollout']
  ).flatMap((key) => {
    const path = optionsOf(scenario)[key];
    return typeof path === 'string' ? [[key, path] as const] : [];
  });

/** An entry that is no absolute path is a name, such as that of a collection's playbook. */
export const isPresent = (path: string): boolean => !isAbsolute(path) || existsSync(path);

/** The baseline's options with the candidate's files. A file that is gone is a change of the project. */
function onCandidate(old: Scenario, now: Options, folders: ProjectFolders): Options {
  const before = optionsOf(old);
  const moved = (key: string) => {
    const own = pathsAt(before, key)?.map((path) =>
      counterpart(path, folders.baseline, folders.candidate),
    );
    return own === undefined ? [] : [[key, own.every(isPresent) ? own : now[key]]];
  };
  const scripts = scriptsOf(old).map(([key, path]) => {
    const script = counterpart(path, folders.baseline, folders.candidate);
    return [key, existsSync(script) ? script : (now[key] ?? path)];
  });
  return {
    ...before,
    ...Object.fromEntries(deploymentIn(old.topology).platform.pathOptions.flatMap(moved)),
    ...Object.fromEntries(scripts),
  };
}

const SERVICE_LISTS = /^(units|operatorStarts|heldBack|services|nodes|sentinels)$/;

/** The baseline's test cannot expect a retired service on the candidate. */
function withoutRetired(before: Options, now: unknown, isGone: (name: string) => boolean): Options {
  return Object.fromEntries(
    Object.entries(before).flatMap(([key, value]): [string, unknown][] => {
      const own = valueAt(now, [key]);
      if (isRecord(value)) return [[key, withoutRetired(value, own, isGone)]];
      if (!Array.isArray(value) || !SERVICE_LISTS.test(key)) return [[key, value]];
      const left = value.filter((name) => !isGone(name));
      return left.length === 0 && own === undefined ? [] : [[key, left]];
    }),
  );
}

/** The options that supply a version's software, and upgrade to it. The candidate's files may not work with the baseline's. */
const SOFTWARE = /^(controller|containerImages|folders|environment|upgrade)$/;

/** Whether a changed option cannot weaken a test: other software, a new system or disk, a longer list, or another login. */
function isTrusted({ path, before, after }: ChangedKey): boolean {
  if (SOFTWARE.test(String(path[0]))) return true;
  // A longer list here would hide a restart policy that the same change removes, or a whole node.
  if (path[0] === 'operatorStarts' || path[0] === 'heldBack') return false;
  // The candidate's playbook needs its own devices. Only another size could hide something.
  if (path[0] === 'disks') return typeof before !== 'string';
  if (Array.isArray(after)) {
    const old: readonly unknown[] = Array.isArray(before) ? before : [];
    return isDeepStrictEqual(
      after.filter((one) => old.includes(one)),
      old,
    );
  }
  const [top, , key] = path;
  if (top !== 'systems') return false;
  return key === undefined ? before === undefined : /^(user|password|sentinelPassword)$/.test(key);
}

interface OptionChanges {
  readonly topology: string;
  readonly before: Options;
  readonly now: Options;
  readonly keys: readonly ChangedKey[];
}

/** A scenario on the candidate's project, with as many of the baseline's options as fit it. */
function withOldOptions(
  document: ScenarioDocument,
  { topology, before, now, keys }: OptionChanges,
): { readonly scenario: Scenario | undefined; readonly left: readonly ChangedKey[] } {
  const build = (options: unknown): Scenario | undefined => {
    const changed = { ...document, topology: { [topology]: Object(options) } };
    const built = z.safeEncode(documentSchema(), changed).success ? scenarioOf(changed) : [];
    return 'name' in built ? built : undefined;
  };
  const undoing = (some: readonly ChangedKey[]) =>
    build(some.reduce<unknown>((all, key) => withValueAt(all, key.path, key.before), now));
  const whole = undoing(keys) ?? build(before);
  if (whole !== undefined) return { scenario: whole, left: [] };
  const undone: ChangedKey[] = [];
  for (const key of keys) if (undoing([...undone, key]) !== undefined) undone.push(key);
  return { scenario: undoing(undone), left: keys.filter((key) => !undone.includes(key)) };
}

/** The path of a scenario's file, without the name that selects it there. Empty for a scenario of a suite. */
export const pathOf = ({ file = '' }: Scenario): string => splitReference(file)[0];
