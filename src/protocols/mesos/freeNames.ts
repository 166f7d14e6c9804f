import type { MesosWorld } from './world.ts'

/** Returns the first name in a series such as S1, S2, … that no node has ever had. */
export function findFreeNumberedName(world: MesosWorld, letter: string): string {
  let number = 1
  while (world.status(`${letter}${number}`) !== undefined) number++
  return `${letter}${number}`
}
