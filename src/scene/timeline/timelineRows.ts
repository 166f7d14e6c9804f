import type { VerticalRangeOfLanes } from './spaceTimeLayout.ts'

/** The height of the timeline, and the optional parts that it shows besides the lanes and the track. */
export interface TimelineRowOptions {
  readonly height: number
  /** Whether to show the overview: a thin strip that marks which part of a long run is visible. */
  readonly overview: boolean
  /** Whether to show the number of hidden lanes above the lanes. */
  readonly hint: boolean
  /** Whether to show only the slider and no lanes, as on a phone. */
  readonly scrubberOnly: boolean
  /** Whether the labels must be large enough for touch input. */
  readonly touch: boolean
}

/** The vertical positions of the timeline's parts, measured from its top. */
export interface TimelineRowPositions {
  readonly lanes: VerticalRangeOfLanes
  readonly hintY: number
  readonly overviewY: number
  readonly trackY: number
  /** The top of the track's draggable area, which is below the lowest lane. */
  readonly dragAreaTop: number
}

/**
 * Stacks the parts of the timeline from the bottom up: labels, track, overview, and then lanes in the remaining space.
 */
export function layOutTimelineRows({
  height,
  overview,
  hint,
  scrubberOnly,
  touch,
}: TimelineRowOptions): TimelineRowPositions {
  if (scrubberOnly) {
    const trackY = overview ? 29.5 : 21.5
    return { lanes: { top: 0, bottom: 0 }, hintY: 0, overviewY: 8.5, trackY, dragAreaTop: overview ? 16 : 0 }
  }
  const isShort = height < 165
  const trackY = height - (isShort && !touch ? 41 : 49)
  const overviewY = trackY - (isShort ? 14 : 16)
  const bottom = overview ? overviewY - (isShort ? 13 : 15) : trackY - (isShort ? 17 : 21)
  const top = hint ? 29 : isShort ? 13 : 18
  return { lanes: { top, bottom }, hintY: 15, overviewY, trackY, dragAreaTop: trackY - 15 }
}
