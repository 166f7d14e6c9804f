import type { ValidationError } from '../../engine/scenario/validationError.ts'
import { exceedsOtherParameterError } from '../parameterErrors.ts'
import { integerParameter } from '../parameters.ts'

/** Defines the parameters N, W and R, each at most `max`. */
export const quorumSizeParameters = (max: number) => [
  integerParameter('n', 'Number of replicas of a key.', 3, max),
  integerParameter('w', 'Write quorum size: the acknowledgments that a write waits for.', 1, max),
  integerParameter('r', 'Read quorum size: the replies that a read waits for.', 1, max),
]

/** Returns an error for each parameter in `names` that is greater than the parameter `limit`. */
export function validateParameterLimit<Name extends string>(
  values: Readonly<Record<NoInfer<Name>, number>>,
  names: readonly Name[],
  limit: Name,
): ValidationError[] {
  const max = values[limit]
  return names
    .filter((name) => values[name] > max)
    .map((name) => exceedsOtherParameterError(name, max, limit, values[name]))
}
