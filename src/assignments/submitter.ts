/** The person whom a course platform names in the path of a file. */
export interface Submitter {
  readonly platform: 'Moodle' | 'Canvas'
  /** Moodle's participant number, or Canvas's user ID. */
  readonly id: string
  readonly name: string
  /** Only Canvas marks a late file. */
  readonly isLate: boolean
  /** The start of the platform's name for the file, up to the last `_` that the platform added. */
  readonly prefix: string
}

const PATH_PART_PATTERNS = {
  /** `Ada Lee_5101_assignsubmission_file`, as a folder or as the start of a file name. */
  Moodle: /^(.*?)_(\d+)_assignsubmission_/,
  /** `leeada_3101_90001_work.json`, perhaps with `_LATE`. An attachment ID is too long to be a day or a month. */
  Canvas: /^([^.]+?)(?:_LATE|_late)?_([1-9]\d*)_[1-9]\d{2,}_(?=.)/,
} as const

/** No file system allows a longer name, and the patterns would be slow on the 65,535 bytes that a zip file allows. */
const MAX_PATH_PART_LENGTH = 255

/** Reads the outermost submitter of a path, because students choose the names in their own zip files. */
export function findSubmitter(path: string): Submitter | undefined {
  const parts = path.split(/[\\/]/)
  // Canvas makes no folders, so only the name of a file or a zip file can be in its format.
  const fileNames = parts.filter((part, i) => i === parts.length - 1 || /\.zip$/i.test(part))
  return findInParts('Moodle', parts) ?? findInParts('Canvas', fileNames)
}

function findInParts(platform: Submitter['platform'], parts: readonly string[]): Submitter | undefined {
  for (const part of parts) {
    const [prefix = '', name, id] = PATH_PART_PATTERNS[platform].exec(part.slice(0, MAX_PATH_PART_LENGTH)) ?? []
    if (name !== undefined && id !== undefined)
      return { platform, id, name, isLate: /^_late_/i.test(prefix.slice(name.length)), prefix }
  }
  return undefined
}

/** Equal for all files of one submitter, even if the name changes. Empty for a file without a submitter. */
export const getSubmitterKey = (submitter: Submitter | undefined): string =>
  submitter ? `${submitter.platform} ${submitter.id}` : ''

export const formatSubmitter = ({ platform, id, name }: Submitter): string => `${name} (${platform} ${id})`
