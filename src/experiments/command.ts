import type { Experiment, Value, Values } from './experiment.ts'
import { isFree } from './sweeps.ts'

/**
 * The command line that gives the same result as a run on the page.
 *
 * @param index which sweep; undefined for a single run.
 */
export function commandFor({ name, sweeps = [] }: Experiment, values: Values, index: number | undefined): string {
  const sweep = index === undefined ? undefined : sweeps[index]
  const options = Object.entries(values)
    .filter(([parameter]) => sweep === undefined || isFree(sweep, parameter))
    .map(([parameter, value]) => `--${parameter} ${word(value)}`)
  // The command line counts from 1.
  const swept = index === undefined ? [] : [`--sweep ${index + 1}`]
  return ['npx clusterscope experiment', name, ...swept, ...options].join(' ')
}

/** A value as one word of a POSIX shell. */
function word(value: Value): string {
  const text = String(value)
  return /^[\w.,:/+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`
}
