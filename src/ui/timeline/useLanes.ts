import { useMemo, useState } from 'react'
import { foldLanes, type ShownLanes } from '../../scene/laneFolding.ts'
import type { LaneSource } from '../../scene/spaceTime.ts'
import type { StepWindow } from '../../scene/stepAxis.ts'
import type { Opened } from '../../store/opened.ts'

/** More lanes than this stand too close together. The overview of a long trace takes the room of one. */
const MOST_LANES = 7
const MOST_LANES_LOW = 5
/** From this height of the plot on there is room for all of them, in pixels. */
const FULL_HEIGHT = 145

/** The lanes of the window, folded where there are too many. */
export function useLanes(
  opened: Opened,
  window: StepWindow,
  lab: LaneSource,
  height: number,
  hideIdle: boolean,
  hasOverview: boolean,
): ShownLanes {
  const { recording, recordingOn, cursor, frame } = opened
  // Who gets a lane later would tell where a message goes.
  const length = frame.foretells ? opened.length : frame.next?.kind === 'message' ? frame.next.index : cursor
  // While recording goes on, nodes beyond the window may come at any time; those in it are known.
  const known = recordingOn ? Math.min(length, window.last) : length
  const lanes = useMemo(() => lab.lanes(recording, known), [lab, recording, known])
  // On a Gantt chart a node that only reports, or stores, has an empty lane. One that is down has a mark.
  const telling = useMemo(() => {
    const atWork = lab.bars?.(recording, known)?.map(({ address }) => address)
    if (atWork === undefined) return undefined
    return new Set([...atWork, ...lanes.filter((address) => recording.statusAt(address, known) === 'crashed')])
  }, [lab, recording, known, lanes])
  const [held, setHeld] = useState<ShownLanes>()
  const recorded = { first: window.first, last: Math.min(length, window.last) }
  const most = (height < FULL_HEIGHT ? MOST_LANES_LOW : MOST_LANES) - (hasOverview ? 1 : 0)
  const room = lab.shared ? { lanes: lanes.length, hideIdle: false } : { lanes: most, hideIdle, telling }
  const shown = foldLanes(held, lanes, recording, recorded, cursor, room)
  if (shown !== held) setHeld(shown)
  return shown
}
