import { useMemo, useState } from 'react'
import { chooseVisibleLanes, type VisibleLanes } from '../../../scene/timeline/laneFolding.ts'
import type { TimelineLaneProvider } from '../../../scene/timeline/spaceTimeLayout.ts'
import type { VisibleStepRange } from '../../../scene/timeline/stepAxis.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'

/**
 * The maximum number of lanes (one per node), because more would be too close together. A long run gets one lane fewer,
 * to leave space for the overview of the whole run.
 */
const MAX_LANES = 7
/** The maximum number of lanes in a plot that is lower than `FULL_HEIGHT`. */
const MAX_LANES_COMPACT = 5
/** The minimum plot height, in pixels, that fits `MAX_LANES` lanes. */
const FULL_HEIGHT = 145
const NO_LANES: VisibleLanes = { addresses: [], folded: 0, foldedAreIdle: true }

/** Returns the lanes to show for the visible range of steps (`window`). If there are too many, some are hidden. */
export function useVisibleLanes(
  opened: LoadedRun,
  window: VisibleStepRange,
  lab: TimelineLaneProvider,
  height: number,
  hideIdle: boolean,
  hasOverview: boolean,
  isShown: boolean,
): VisibleLanes {
  const { recording, isRecording, cursor, frame } = opened
  // In Predict mode, ignore later steps: a new lane would reveal where a message goes.
  const length = frame.revealsFuture ? opened.length : frame.next?.kind === 'message' ? frame.next.index : cursor
  // While the run is being recorded, later steps keep adding nodes. Use only the nodes up to the last visible step.
  const known = isRecording ? Math.min(length, window.last) : length
  const lanes = useMemo(() => lab.lanes(recording, known), [lab, recording, known])
  // In a Gantt chart, only the lanes of nodes that run tasks or have crashed show anything. The other lanes are empty,
  // so they are not relevant.
  const relevantLanes = useMemo(() => {
    const busyNodes = lab.bars?.(recording, known)?.map(({ address }) => address)
    if (busyNodes === undefined) return undefined
    return new Set([...busyNodes, ...lanes.filter((address) => recording.statusAt(address, known) === 'crashed')])
  }, [lab, recording, known, lanes])
  const [previous, setPrevious] = useState<VisibleLanes>()
  // Choosing the lanes reads many steps, and each new choice renders the timeline again.
  if (!isShown) return NO_LANES
  const recorded = { first: window.first, last: Math.min(length, window.last) }
  const maxLanes = (height < FULL_HEIGHT ? MAX_LANES_COMPACT : MAX_LANES) - (hasOverview ? 1 : 0)
  const limits = lab.shared
    ? { lanes: lanes.length, hideIdle: false }
    : { lanes: maxLanes, hideIdle, nodesWithContent: relevantLanes }
  const shown = chooseVisibleLanes(previous, lanes, recording, recorded, cursor, limits)
  if (shown !== previous) setPrevious(shown)
  return shown
}
