import type { Experiment, Value, Values } from './experiment.ts'
import { isFree } from './sweeps.ts'

/**
 * Returns the command line that reproduces a run on the page.
 *
 * @param index the index of the sweep, or undefined for a single run.
 */
export function commandFor({ name, sweeps = [] }: Experiment, values: Values, index: number | undefined): string {
  const sweep = index === undefined ? undefined : sweeps[index]
  const options = Object.entries(values)
    .filter(([parameter]) => sweep === undefined || isFree(sweep, parameter))
    .map(([parameter, value]) => `--${parameter} ${word(value)}`)
  // The command line numbers sweeps from 1.
  const swept = index === undefined ? [] : [`--sweep ${index + 1}`]
  return ['npx clusterscope experiment', name, ...swept, ...options].join(' ')
}

/** Formats a value as one argument for a POSIX shell, with quotes if necessary. */
function word(value: Value): string {
  const text = String(value)
  return /^[\w.,:/+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`
}
