import type { Costs } from '../../core/product/loss.ts';
import { predictCephLoss } from './predict.ts';

export const cephCosts: Costs = {
  of: ({ how, service }, { layers }) => {
    const isOsd = service === 'osd';
    if (!isOsd && service !== undefined) return undefined;
    if (how === 'silent') {
      const prediction = predictCephLoss('machine-silent', layers());
      return { of: isOsd ? 'an OSD that hangs' : 'a machine that stops responding', prediction };
    }
    const end = how === 'leaves' ? 'stopped' : 'killed';
    const prediction = predictCephLoss(`${isOsd ? 'osd' : 'machine'}-${end}`, layers());
    return { of: isOsd ? 'an OSD that is down' : 'a machine that refuses connections', prediction };
  },
};
