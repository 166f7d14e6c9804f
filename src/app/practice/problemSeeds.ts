// The home page uses this file, so it must not import the schemas that `practiceRoute.ts` needs.

/** New seeds are short, so that a class can type one from the projector. */
const MAX_NEW_SEED = 99_999

export const formatProblemPath = (typeId: string, seed: number): string => `/practice/${typeId}/${seed}`

export function chooseUnusedSeed(isUsed: (seed: number) => boolean): number {
  let seed = 1 + Math.floor(Math.random() * MAX_NEW_SEED)
  while (isUsed(seed)) seed++
  return seed
}
