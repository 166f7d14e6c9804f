import { lectures } from '../../../src/app/lecture/lectures.ts'

/** Returns the question on the card of the last lecture stop that opens the given scenario or page. */
export function questionAt(name: string): string {
  const stop = lectures.flatMap(({ stops }) => stops).findLast(({ place }) => place.name === name)
  if (stop === undefined) throw new Error(`No lecture stops at ${name}`)
  return stop.question
}
