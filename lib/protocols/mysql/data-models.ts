import type { DataModel } from '../../core/model/system.ts';
import type { SqlAccess } from './access.ts';
import { sqlBank } from './bank.ts';
import { sqlListAppend } from './list-append.ts';
import { sqlSet } from './set.ts';

/** The data models of a MariaDB or MySQL cluster. `keeps` distinguishes its servers from its other machines. */
export function sqlDataModels(
  access: SqlAccess,
  keeps?: (machine: string) => boolean,
): Readonly<Record<string, DataModel>> {
  const onServers = (model: DataModel): DataModel =>
    keeps === undefined
      ? model
      : {
          ...model,
          keeps,
          prepare: (machines, settings) =>
            model.prepare(
              machines.filter(({ name }) => keeps(name)),
              settings,
            ),
        };
  return {
    set: onServers(sqlSet(access)),
    bank: onServers(sqlBank(access)),
    'list-append': onServers(sqlListAppend(access)),
  };
}
