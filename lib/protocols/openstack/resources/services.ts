/** An OpenStack service that has an API. */
export interface ApiService {
  readonly name: string;
  /** Its usual port. */
  readonly port: number;
  /** Its types in a catalogue, the preferred one first (service-types-authority). */
  readonly types: readonly string[];
}

export const nova: ApiService = { name: 'nova-api', port: 8_774, types: ['compute'] };
export const neutron: ApiService = { name: 'neutron-api', port: 9_696, types: ['network'] };
export const glance: ApiService = { name: 'glance-api', port: 9_292, types: ['image'] };
export const cinder: ApiService = {
  name: 'cinder-api',
  port: 8_776,
  types: ['block-storage', 'volumev3', 'volume', 'block-store'],
};
