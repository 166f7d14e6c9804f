import type { ValidationError } from '../../engine/scenario/validationError.ts'
import { type ExperimentParameter, getNumberParameter, type ParameterValues } from '../experiment.ts'
import { aboveParameterError } from '../parameterErrors.ts'
import { integerParameter } from '../parameters.ts'
import type { QuorumSystemSizes } from './wars.ts'

/** Defines the parameters N, W and R, each at most `max`. */
export const quorumSizeParameters = (max: number): readonly ExperimentParameter[] => [
  integerParameter('n', 'Number of replicas of a key.', 3, max),
  integerParameter('w', 'Write quorum size: the acknowledgments that a write waits for.', 1, max),
  integerParameter('r', 'Read quorum size: the replies that a read waits for.', 1, max),
]

/** Returns N, W and R from validated parameter values. */
export function readQuorumSizeParameters(values: ParameterValues): QuorumSystemSizes {
  return { n: getNumberParameter(values, 'n'), w: getNumberParameter(values, 'w'), r: getNumberParameter(values, 'r') }
}

/** Returns an error for each parameter in `names` that is greater than the parameter `limit`. */
export function validateParameterLimit(
  values: ParameterValues,
  names: readonly string[],
  limit: string,
): ValidationError[] {
  const max = getNumberParameter(values, limit)
  return names
    .filter((name) => getNumberParameter(values, name) > max)
    .map((name) => aboveParameterError(name, max, limit, getNumberParameter(values, name)))
}
