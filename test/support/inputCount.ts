/**
 * Returns how many inputs an expensive property test tries: a fifth of `all`, but at least ten. With FUZZ_SEED set, it
 * tries all of them.
 */
export function inputCount(all: number): number {
  return process.env.FUZZ_SEED ? all : Math.min(all, Math.max(10, Math.ceil(all / 5)))
}

/**
 * Returns every fourth input, for an expensive sweep of code that all inputs share. With FUZZ_SEED set, it returns all
 * of them.
 */
export const sampleOf = <Input>(inputs: readonly Input[]): Input[] =>
  inputs.filter((_, index) => process.env.FUZZ_SEED || index % 4 === 0)
