import type { SavedAs } from '../../core/text/encoding.ts';
import type { KnownFile } from '../file-kinds.ts';

/** One of the user's configuration files, and the system that it belongs to. */
export interface LayerFile {
  readonly system: string;
  /** Its path within its system's folder. */
  readonly name: string;
  readonly path: string;
  readonly kind: KnownFile;
  readonly text: string;
  /**
   * Its path in the user's folder, if that differs from `name`:
   * `mysql/mariadb.conf.d/60-galera.cnf`.
   */
  readonly given?: string;
  /** A byte order mark or an encoding that the product misreads or cannot read. */
  readonly saved?: SavedAs;
  /** Each machine's copy of the file, if the files of several machines were given. */
  readonly machines?: readonly LayerFile[];
  /** The folder of one machine's copy, relative to the user's folder: `ctl1/etc/keepalived`. */
  readonly home?: string;
  /**
   * The source of each line, if the text was merged from several files: `conf.d/api.conf line 3`.
   */
  readonly origins?: readonly string[];
  /** The original texts of the merged files, this one first, by path relative to its folder. */
  readonly parts?: ReadonlyMap<string, string>;
}

/** A folder of the user's configuration files. It overrides other layers file by file. */
export interface Layer {
  readonly folder: string;
  readonly files: readonly LayerFile[];
  /** The paths below the folder from which `files` were read, with those that they include. */
  readonly read: readonly string[];
  /**
   * Files in the folder that no system reads: scripts, certificates, and the rest of a whole /etc.
   */
  readonly passedOver: readonly string[];
}
