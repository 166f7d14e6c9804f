import type { Experiment, ParameterValue, ParameterValues } from './experiment.ts'
import { doesSweepUseValueFromUser } from './sweeps.ts'

/**
 * Returns the command line that reproduces a run on the page.
 *
 * @param index the index of the sweep, or undefined for a single run.
 */
export function formatExperimentCommand(
  { name, sweeps = [] }: Experiment,
  values: ParameterValues,
  index: number | undefined,
): string {
  const sweep = index === undefined ? undefined : sweeps[index]
  const options = Object.entries(values)
    .filter(([parameter]) => sweep === undefined || doesSweepUseValueFromUser(sweep, parameter))
    .map(([parameter, value]) => `--${parameter} ${quoteForShell(value)}`)
  // The command line numbers sweeps from 1.
  const swept = index === undefined ? [] : [`--sweep ${index + 1}`]
  return ['npx clusterscope experiment', name, ...swept, ...options].join(' ')
}

/** Formats a value as one argument for a POSIX shell, with quotes if necessary. */
function quoteForShell(value: ParameterValue): string {
  const text = String(value)
  return /^[\w.,:/+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`
}
