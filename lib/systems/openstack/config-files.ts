import { join } from 'node:path';
import { osloParser } from '../../configuration/text/oslo.ts';
import { configTexts } from '../../configuration/text/read.ts';
import type { ServiceConfig } from '../../core/model/topology.ts';
import { packageFolder } from '../../core/package-folder.ts';

const PROJECT = '(placement|nova|glance|neutron|cinder|masakari)';

const reads = {
  paths: new RegExp(
    String.raw`^(?:uwsgi\.ini|(?:common|${PROJECT}(?:/\1)?(?:-api)?)\.conf(?:\.d/[^/.][^/]*\.conf)?)$`,
  ),
  inWords:
    'common.conf.d/*.conf for all services, and nova.conf or nova.conf.d/*.conf, also in a folder nova; the same for placement, glance, neutron, cinder and masakari',
};

/** How images/openstack/openstack-service reads the files of a daemon. Those of the image come last. */
export function filesOfDaemon(name: string): Pick<ServiceConfig, 'reads' | 'parse' | 'fixed'> {
  const [project = ''] = name.split('-');
  const mains = [project, `${project}/${project}`].flatMap((one) => [one, `${one}-api`]);
  const parse = osloParser(
    ['common', ...mains].flatMap((main) => [`${main}.conf`, `${main}.conf.d/*.conf`]),
  );
  const fixed = () => parse(configTexts(join(packageFolder, 'images/openstack/run'))).settings;
  return { reads, parse, fixed };
}
