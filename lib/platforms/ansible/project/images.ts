/** The values of `image` that Blackstart builds itself, with their folders and versions in images/. */
export const MACHINE_IMAGES: ReadonlyMap<string, string> = new Map([
  ['debian-12', 'host'],
  ['debian-13', 'host@13'],
  ['ubuntu-22.04', 'ubuntu@22.04'],
  ['ubuntu-24.04', 'ubuntu@24.04'],
  ['rocky-9', 'rocky@9'],
  ['rocky-10', 'rocky@10'],
]);

export const IMAGE_NAMES: string = [...MACHINE_IMAGES.keys()].join(', ');
