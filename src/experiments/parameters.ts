/** Defines a numeric parameter that also accepts fractions. */
export function defineDecimalParameter<Name extends string>(
  name: Name,
  meaning: string,
  defaultValue: number,
  max: number,
  min = 0,
) {
  return { kind: 'number', name, meaning, default: defaultValue, min, max } as const
}

/** Defines a parameter that accepts only integers. */
export function defineIntegerParameter<Name extends string>(
  name: Name,
  meaning: string,
  defaultValue: number,
  max: number,
  min = 1,
) {
  return { ...defineDecimalParameter(name, meaning, defaultValue, max, min), integer: true } as const
}

/** Defines a parameter that accepts one of the given options. */
export function defineChoiceParameter<Name extends string, Option extends string>(
  name: Name,
  meaning: string,
  defaultValue: NoInfer<Option>,
  options: readonly Option[],
) {
  return { kind: 'choice', name, meaning, default: defaultValue, options } as const
}

export const SEED_PARAMETER = defineIntegerParameter(
  'seed',
  'Seed of the random number generator. The same seed gives the same result.',
  1,
  2 ** 31,
  0,
)
