import type { StepPlaces } from './stepAxis.ts'

/**
 * The number of a step on the page. It counts only the steps that → visits, so the second background event after step 8
 * is "8.2". Links, files and embed messages use the raw number instead.
 */
export function formatStepNumber(places: StepPlaces, step: number): string {
  const place = places.timelinePositionOf(step)
  const whole = Math.floor(place)
  const number = whole.toLocaleString('en')
  return place === whole ? number : `${number}.${step - places.stopAt(whole)}`
}
