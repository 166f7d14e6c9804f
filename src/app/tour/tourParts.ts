/** The built-in scenario that the introductory tour uses. */
export const TOUR_SCENARIO = 'chord-join-50'

/** A part of the page that the tour reveals, and the note shown beside it. */
export interface IntroTourItem {
  /** The name that tour.css uses for this part. */
  readonly name: string
  /** The step at which the part first becomes useful and is revealed. */
  readonly at: number
  readonly words: string
  /**
   * A CSS selector for the element that the note appears beside. If several visible elements match, the last one is
   * used.
   */
  readonly anchor: string
}

export const INTRO_TOUR_ITEMS: readonly IntroTourItem[] = [
  { name: 'timeline', at: 1, words: 'Drag to move through the run', anchor: '[data-scrubber]' },
  { name: 'code', at: 3, words: 'Open the code that is running', anchor: '[data-toggle="Code"]' },
  { name: 'state', at: 7, words: 'Open the state of a node', anchor: '[data-toggle="State"]' },
  { name: 'checks', at: 11, words: 'Open the invariants of the ring', anchor: '[data-toggle="Checks"]' },
  { name: 'actions', at: 16, words: 'Now try your own change', anchor: '[data-more]' },
  { name: 'header', at: 16, words: 'More scenarios are here', anchor: '[data-scenario-picker]' },
]
