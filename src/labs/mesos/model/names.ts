import type { World } from '../../../engine/kernel/world.ts'

/** The suggested names for frameworks that the user adds. */
const FRAMEWORKS = ['Hadoop', 'MPI', 'Spark', 'Storm', 'HBase'] as const

/** Returns the first name in a series such as S1, S2, … that no node has ever had. */
export function findFreeNumberedName(world: World<unknown>, letter: string): string {
  let number = 1
  while (world.status(`${letter}${number}`) !== undefined) number++
  return `${letter}${number}`
}

export function findFreeFrameworkName(world: World<unknown>): string {
  return FRAMEWORKS.find((name) => world.status(name) === undefined) ?? findFreeNumberedName(world, 'F')
}
