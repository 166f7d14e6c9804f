import type { ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import { exceedsOtherParameterError } from '../parameterErrors.ts'
import { defineDecimalParameter, defineIntegerParameter } from '../parameters.ts'

/** Defines the parameters N, W and R, each at most `max`. */
export const quorumSizeParameters = (max: number) => [
  defineIntegerParameter('n', 'Number of replicas of a key.', 3, max),
  defineIntegerParameter('w', 'Write quorum size: the acknowledgments that a write waits for.', 1, max),
  defineIntegerParameter('r', 'Read quorum size: the replies that a read waits for.', 1, max),
]

/** Defines the rate of an exponential delay. It has an effect only while the parameter `fit` is `exponential`. */
export const exponentialRateParameter = <Name extends string>(name: Name, meaning: string) => ({
  ...defineDecimalParameter(name, meaning, 0.1, 1000, 0.001),
  only: { parameter: 'fit', value: 'exponential' },
})

/** Returns an error for each parameter in `names` that is greater than the parameter `limit`. */
export function validateAtMostOtherParameter<Name extends string>(
  values: Readonly<Record<NoInfer<Name>, number>>,
  names: readonly Name[],
  limit: Name,
): ValidationError[] {
  const max = values[limit]
  return names
    .filter((name) => values[name] > max)
    .map((name) => exceedsOtherParameterError(name, max, limit, values[name]))
}
