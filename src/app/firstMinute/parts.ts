import type { PaneId } from '../../store/paneId.ts'

/** The run of the first minute. */
export const RUN = 'chord-join-50'

/** A part of the page that appears in the first minute, and what is said beside it then. */
export interface Part {
  /** Its word in firstMinute.css. */
  readonly name: string
  /** The step of the run at which it is first of use. */
  readonly at: number
  readonly words: string
  /** Selects the element that the note appears beside: the last match that is displayed. */
  readonly anchor: string
  /** Replaces `anchor` where the panes are tabs. */
  readonly tabAnchor?: string
}

const paneAnchors = (id: PaneId) => ({ anchor: `[data-pane="${id}"]`, tabAnchor: `[data-tab="${id}"]` })

export const PARTS: readonly Part[] = [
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
