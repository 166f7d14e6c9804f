import type { PaneId } from '../../store/paneId.ts'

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
  /** Replaces `anchor` when the panes are shown as tabs. */
  readonly tabAnchor?: string
}

const paneAnchors = (id: PaneId) => ({ anchor: `[data-pane="${id}"]`, tabAnchor: `[data-tab="${id}"]` })

export const INTRO_TOUR_ITEMS: readonly IntroTourItem[] = [
  { name: 'code', at: 1, words: 'The code that is running', ...paneAnchors('Code') },
  { name: 'timeline', at: 3, words: 'Drag to move through the run', anchor: '[data-part="timeline"]' },
  { name: 'state', at: 7, words: 'The state of this node', ...paneAnchors('State') },
  {
    name: 'checks',
    at: 11,
    words: 'Invariants of the ring',
    ...paneAnchors('Checks'),
    anchor: '[data-sidebar-tab="invariants"]',
  },
  {
    name: 'actions',
    at: 16,
    words: 'Now try crashing a node',
    anchor: '[data-control], [data-inspected] header button:last-child',
    tabAnchor: '[data-tab="State"]',
  },
  { name: 'header', at: 16, words: 'More scenarios are here', anchor: '[data-scenario-picker]' },
]
