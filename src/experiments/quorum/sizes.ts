import type { ValidationError } from '../../engine/scenario/fault.ts'
import { numberOf, type Parameter, type Values } from '../experiment.ts'
import { aboveParameter } from '../parameterFault.ts'
import { count } from '../parameters.ts'
import type { Sizes } from './wars.ts'

/** Defines the parameters N, W and R, each at most `max`. */
export const sizeParameters = (most: number): readonly Parameter[] => [
  count('n', 'Number of replicas of a key.', 3, most),
  count('w', 'Write quorum size: the acknowledgments that a write waits for.', 1, most),
  count('r', 'Read quorum size: the replies that a read waits for.', 1, most),
]

/** Returns N, W and R from validated parameter values. */
export function sizesOf(values: Values): Sizes {
  return { n: numberOf(values, 'n'), w: numberOf(values, 'w'), r: numberOf(values, 'r') }
}

/** Returns an error for each parameter in `names` that is greater than the parameter `limit`. */
export function exceeding(values: Values, names: readonly string[], limit: string): ValidationError[] {
  const most = numberOf(values, limit)
  return names
    .filter((name) => numberOf(values, name) > most)
    .map((name) => aboveParameter(name, most, limit, numberOf(values, name)))
}
